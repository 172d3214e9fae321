package dev.trimaran.events.toolkit.serialization;

import dev.trimaran.json.Notation;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * A Jackson mapper that converts unannotated records to and from JSON without loss. Unknown fields
 * are ignored when reading. If a component's type is a sealed interface, its JSON object gets an
 * extra field, {@code kind}, that names the implementing record.
 *
 * @hidden for the toolkit's own packages and the test kit
 */
public final class PlainJson {

  public static final JsonMapper MAPPER = Notation.EVENTS.mapper();

  /**
   * The version of {@link #MAPPER}'s settings. The version is part of the names of snapshot
   * streams, so incrementing it invalidates existing snapshots. Increment it if snapshots written
   * with the previous settings may contain wrong values. Do not increment it if the same values are
   * merely written in a different notation.
   */
  public static final int VERSION = 2;

  private PlainJson() {}

  /**
   * Returns whether version 1 of the mapper, which earlier releases used, preserved every value of
   * the class exactly. For example, the result is false for a record with a {@code BigDecimal}
   * component, because version 1 converted decimal numbers to doubles when reading from a JSON
   * tree.
   */
  public static boolean wasExact(Class<?> type) {
    try {
      return ExactTypes.wereExact(type);
    } catch (SerializationException e) {
      return false;
    }
  }

  /**
   * Describes how a value that was read back differs from the value that was written, or returns
   * null if they are equal.
   */
  public static @Nullable String difference(Object written, Object read) {
    return ValueMapper.DEFAULT.difference(written, read);
  }
}
