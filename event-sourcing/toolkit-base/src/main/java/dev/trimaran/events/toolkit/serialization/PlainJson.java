package dev.trimaran.events.toolkit.serialization;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * A Jackson mapper that converts unannotated records to and from JSON without loss. Unknown fields
 * are ignored when reading. A component of a sealed type gets an extra field, {@code kind}, that
 * names its record.
 */
public final class PlainJson {

  /** The maximum number of digits in a number, which is more than an event can hold. */
  private static final int MAX_DIGITS = 1 << 24;

  public static final JsonMapper MAPPER =
      JsonMapper.builder(
              JsonFactory.builder()
                  .streamReadConstraints(
                      StreamReadConstraints.builder().maxNumberLength(MAX_DIGITS).build())
                  .build())
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .disable(
              DateTimeFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE,
              DateTimeFeature.NORMALIZE_DESERIALIZED_ZONE_ID)
          .enable(DateTimeFeature.WRITE_DATES_WITH_ZONE_ID)
          .annotationIntrospector(new PlainTypes())
          .accessorNaming(new RecordNames())
          .addModule(new ExactValues())
          .build();

  /**
   * The version of {@link #MAPPER}'s settings, which is part of the names of snapshot streams.
   * Increment it if snapshots written by the previous version may contain wrong values. Do not
   * increment it if only the notation changes.
   */
  public static final int VERSION = 2;

  private PlainJson() {}

  /**
   * Returns whether version 1 of the mapper, which earlier releases used, preserved every value of
   * the class exactly. For example, it did not preserve decimal numbers, because it converted them
   * to doubles when reading from a JSON tree.
   */
  public static boolean wasExact(Class<?> type) {
    try {
      return ExactTypes.wereExact(type);
    } catch (SerializationException _) {
      return false;
    }
  }

  /**
   * Describes how a value that was read back differs from the value that was written, or returns
   * null if they are equal.
   */
  public static @Nullable String difference(Object written, Object read) {
    return RoundTripDifference.between(MAPPER, written, read);
  }
}
