package dev.trimaran.events.toolkit.serialization;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * Converts records without annotations to JSON and back, exactly. Fields that a record does not
 * have are ignored. A component with a sealed type has a field {@code kind} with the name of its
 * record.
 */
public final class PlainJson {

  /** The most digits of a number: more than fit into an event. */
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
   * The version of {@link #MAPPER}, which is part of the key of snapshots. It rises when snapshots
   * of the previous version may hold wrong values, not when only the notation of a value changes.
   */
  public static final int VERSION = 2;

  private PlainJson() {}

  /**
   * Whether version 1 of the mapper read all values of a class exactly, as this one does. It
   * converted decimal numbers to doubles when it read them from a tree.
   */
  public static boolean wasExact(Class<?> type) {
    try {
      return ExactTypes.wereExact(type);
    } catch (SerializationException _) {
      return false;
    }
  }

  /** Describes where a value differs from the one that was written; null when they are equal. */
  public static @Nullable String difference(Object written, Object read) {
    return RoundTripDifference.between(MAPPER, written, read);
  }
}
