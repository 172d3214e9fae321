package dev.trimaran.json;

import java.lang.reflect.Type;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.json.JsonMapper;

/** The codecs that one Jackson mapper provides. This class is thread-safe. */
public final class JsonValues {

  private final Notation notation;
  private final JsonMapper base;
  private final boolean isForStates;
  private final JsonValues forStates;
  private final Map<Type, JsonCodec> codecs = new ConcurrentHashMap<>();

  /** The mappers with and without Jackson's Kotlin module. */
  private final Map<Boolean, Mappers> mappers = new ConcurrentHashMap<>();

  /** Extends a mapper, which may be the application's own. */
  public JsonValues(Notation notation, JsonMapper base) {
    this(notation, base, false);
  }

  private JsonValues(Notation notation, JsonMapper base, boolean isForStates) {
    this.notation = notation;
    this.base = base;
    this.isForStates = isForStates;
    this.forStates = isForStates ? this : new JsonValues(notation, base, true);
  }

  /** Returns the variant for states, which may not omit a field by one of Jackson's annotations. */
  public JsonValues forStates() {
    return forStates;
  }

  /** Returns the mapper as it was configured. */
  public JsonMapper base() {
    return base;
  }

  /** Returns the extended mapper that writes a value's properties, without a check. */
  public JsonMapper writer() {
    return mappers(true).writer(Form.PROPERTIES);
  }

  /** Returns the extended mapper that reads values. */
  public JsonMapper reader() {
    return mappers(true).reader();
  }

  /** Returns the codec of a declared type. */
  public JsonCodec codec(Type type) {
    JsonCodec codec = codecs.get(type);
    if (codec == null) {
      codec = create(type);
      codecs.putIfAbsent(type, codec);
    }
    return codec;
  }

  private JsonCodec create(Type type) {
    if (!KotlinModule.isAvailable() || !KotlinClasses.occurIn(type)) {
      return new JsonCodec(type, mappers(true), false);
    }
    try {
      return KotlinModule.call(() -> new JsonCodec(type, mappers(true), true));
    } catch (RuntimeException e) { // The module cannot inspect the class.
      return new JsonCodec(type, mappers(false), false);
    }
  }

  private Mappers mappers(boolean usesKotlin) {
    return mappers.computeIfAbsent(
        usesKotlin, _ -> new Mappers(notation, base, isForStates, usesKotlin));
  }

  /** Discards the extended mappers, because the Kotlin module's caches cannot be cleared. */
  void clearCaches() {
    base.clearCaches();
    mappers.clear();
    codecs.clear();
    if (!isForStates) {
      forStates.clearCaches();
    }
  }
}
