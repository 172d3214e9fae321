package dev.trimaran.events.toolkit.serialization;

import dev.trimaran.base.reflect.TypeCaches;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.json.JsonMapper;

/**
 * Converts the application's events, commands, facts and states to JSON and back. It extends a
 * Jackson mapper with {@link StoredFields}, {@link Instances} and Jackson's Kotlin module, so that
 * other classes get the same guarantees as records. This class is thread-safe.
 *
 * @hidden for the toolkit's own packages
 */
public final class ValueMapper {

  public static final ValueMapper DEFAULT = new ValueMapper(PlainJson.MAPPER, false);

  static {
    // The Kotlin module has a cache of classes that cannot be cleared.
    TypeCaches.register(() -> {
      DEFAULT.extended = null;
      DEFAULT.forStates.extended = null;
    });
  }

  private record Extended(JsonMapper mapper, Map<Class<?>, List<AnnotatedMember>> accessors) {}

  private final JsonMapper base;
  private final boolean writesAllValues;
  private final ValueMapper forStates;
  private volatile @Nullable Extended extended;

  ValueMapper(JsonMapper base, boolean writesAllValues) {
    this.base = base;
    this.writesAllValues = writesAllValues;
    this.forStates = new ValueMapper(this);
  }

  private ValueMapper(ValueMapper forEvents) {
    this.base = forEvents.base;
    this.writesAllValues = forEvents.writesAllValues;
    this.forStates = this;
  }

  /** Returns the variant for snapshots, which also stores the fields that have no accessor. */
  public ValueMapper forStates() {
    return forStates;
  }

  /** Returns the mapper as the application configured it. */
  JsonMapper base() {
    return base;
  }

  JsonMapper mapper() {
    return extended().mapper;
  }

  private Extended extended() {
    Extended current = extended;
    if (current == null) {
      JsonMapper.Builder builder =
          base.rebuild().enable(MapperFeature.ALLOW_FINAL_FIELDS_AS_MUTATORS);
      KotlinSupport.addModule(builder);
      builder.addModule(new StoredFields(base, equals(forStates))).addModule(new Instances());
      current = new Extended(builder.build(), new ConcurrentHashMap<>());
      extended = current;
    }
    return current;
  }

  /** Returns the getters and fields from which the JSON of a class is written. */
  List<AnnotatedMember> accessors(Class<?> type) {
    Extended current = extended();
    return current.accessors.computeIfAbsent(
        type,
        unused ->
            Fields.properties(current.mapper, type).stream()
                .map(property -> property.getMember())
                .toList());
  }

  /**
   * Returns whether this mapper, instead of the default mapper, must write a state or a value of a
   * process. Release 0.7.0 reads those with the default mapper, so it is used wherever it works.
   */
  public boolean isNeededFor(Object value, Class<?> type) {
    if (base.equals(PlainJson.MAPPER)) {
      return false;
    }
    try {
      return writesAllValues
          || difference(value, PlainJson.MAPPER.treeToValue(DEFAULT.write(value, type), type))
              != null;
    } catch (JacksonException e) {
      return true;
    }
  }

  public JsonNode write(Object value, Class<?> type) {
    return ExactTree.parse(base, mapper().writerFor(type).writeValueAsBytes(value));
  }

  public <T> T read(JsonNode json, Class<T> type) {
    return read(mapper -> mapper.treeToValue(json, type));
  }

  <T> T read(byte[] json, Class<T> type) {
    return read(mapper -> mapper.readValue(json, type));
  }

  /**
   * The extensions can reject JSON that earlier releases stored and read, such as a final field of
   * an abstract type. The mapper of those releases therefore gets a second attempt.
   */
  private <T> T read(Function<JsonMapper, T> reader) {
    try {
      return reader.apply(mapper());
    } catch (JacksonException failure) {
      try {
        return reader.apply(base);
      } catch (JacksonException ignored) {
        throw failure;
      }
    }
  }

  /** Describes how a value differs from the copy that was read back, or returns null. */
  public @Nullable String difference(Object written, Object read) {
    return RoundTripDifference.between(this, written, read);
  }
}
