package dev.trimaran.events.toolkit.serialization;

import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Converts the commands and facts in a process's steps. The application's mapper writes them,
 * unless the definition sets its own. Each value is read with the mapper that wrote it.
 *
 * @hidden for the toolkit's own packages
 */
public final class ProcessValues {

  /** Precedes the type name of a value that the application's mapper wrote. */
  private static final String MAPPED = "mapped:";

  private final JsonEvents own;
  private final JsonEvents mapped;

  /**
   * Creates the converter for a process manager.
   *
   * @param changes adds the definition's upcasters, and may set another mapper
   */
  public ProcessValues(
      List<Class<?>> classes, UnaryOperator<JsonEvents> changes, ValueMapper application) {
    JsonEvents types = JsonEvents.of(classes.toArray(Class<?>[]::new));
    own = changes.apply(types);
    mapped = application.equals(ValueMapper.DEFAULT) ? own : changes.apply(types.with(application));
    var _ = own.conversions(); // Throws if two classes have the same type name.
  }

  /** Returns the serializer that writes new values. */
  public JsonEvents writer() {
    return own.mapper().equals(PlainJson.MAPPER) ? mapped : own;
  }

  public VersionedEvent toJson(Object value) {
    VersionedEvent json = writer().toJson(value);
    return writer().equals(own) ? json : withType(MAPPED + json.type(), json);
  }

  public List<Object> fromJson(VersionedEvent stored) {
    return stored.type().startsWith(MAPPED)
        ? mapped.fromJson(withType(stored.type().substring(MAPPED.length()), stored))
        : own.fromJson(stored);
  }

  private static VersionedEvent withType(String type, VersionedEvent value) {
    return new VersionedEvent(type, value.version(), value.data());
  }

  public List<String> subjectTypes() {
    return own.subjectTypes();
  }
}
