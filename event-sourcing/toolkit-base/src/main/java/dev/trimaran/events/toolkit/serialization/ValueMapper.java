package dev.trimaran.events.toolkit.serialization;

import dev.trimaran.json.JsonCodec;
import dev.trimaran.json.JsonValues;
import dev.trimaran.json.Notation;
import dev.trimaran.json.ValueException;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The mapper of a serializer, which converts everything that the toolkit stores for the
 * application: events, commands, facts and states. This class is thread-safe.
 *
 * @hidden for the toolkit's own packages
 */
public final class ValueMapper {

  public static final ValueMapper DEFAULT = new ValueMapper(Notation.EVENTS.checked());

  private static final ValueMapper UNCHECKED = new ValueMapper(Notation.EVENTS.checked());

  private final JsonValues values;

  private ValueMapper(JsonValues values) {
    this.values = values;
  }

  /**
   * Returns a serializer for the toolkit's own records. The rules for an application's classes do
   * not apply to them, because their changes are part of the stored formats.
   */
  public static JsonEvents ownRecords(Class<?>... records) {
    return JsonEvents.of(records).with(UNCHECKED);
  }

  static ValueMapper of(JsonMapper mapper) {
    return mapper.equals(PlainJson.MAPPER)
        ? DEFAULT
        : new ValueMapper(new JsonValues(Notation.EVENTS, mapper));
  }

  /** Returns the codecs for snapshots. */
  public JsonValues forStates() {
    return values.forStates();
  }

  /** Returns the mapper as the application configured it. */
  JsonMapper base() {
    return values.base();
  }

  /** Returns the mapper that writes the properties of an event, without a check. */
  JsonMapper writer() {
    return values.writer();
  }

  /**
   * Returns the class name for an event's metadata. The stored names of the toolkit's own records
   * are all in the package {@code process}. Release 0.8.0 suspects another application behind any
   * other name.
   */
  String storedName(Class<?> event) {
    return equals(UNCHECKED)
        ? event.getName().replace(event.getPackageName(), "dev.trimaran.events.toolkit.process")
        : event.getName();
  }

  byte[] write(Object event) {
    return equals(UNCHECKED)
        ? base().writeValueAsBytes(event)
        : codec(event.getClass()).encode(event);
  }

  Object read(byte[] json, Class<?> type) {
    return equals(UNCHECKED) ? base().readValue(json, type) : codec(type).decode(json);
  }

  Object read(JsonNode json, Class<?> type) {
    return equals(UNCHECKED) ? base().treeToValue(json, type) : codec(type).decode(json);
  }

  /** Describes how a value differs from the copy that was read back, or returns null. */
  @Nullable String difference(Object written, Object read) {
    ValueException found = codec(written.getClass()).difference(written, read);
    return found == null ? null : found.reason();
  }

  private JsonCodec codec(Class<?> event) {
    return values.codec(event);
  }
}
