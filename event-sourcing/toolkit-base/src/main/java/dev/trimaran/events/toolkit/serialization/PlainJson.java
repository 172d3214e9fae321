package dev.trimaran.events.toolkit.serialization;

import dev.trimaran.base.reflect.JacksonVersion;
import dev.trimaran.base.reflect.TypeCaches;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.cfg.PackageVersion;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;
import tools.jackson.databind.json.JsonMapper;

/**
 * A Jackson mapper that converts unannotated records to and from JSON without loss. Unknown fields
 * are ignored when reading. If a component's type is a sealed interface, its JSON object gets an
 * extra field, {@code kind}, that names the implementing record.
 */
public final class PlainJson {

  /**
   * The maximum number of digits in a JSON number. It is as large as the size limit of an event, so
   * that any stored number can be read.
   */
  private static final int MAX_DIGITS = 1 << 24;

  static {
    JacksonVersion.check(
        JacksonAnnotationIntrospector.class, PackageVersion.VERSION.getMinorVersion());
  }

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
   * The version of {@link #MAPPER}'s settings. The version is part of the names of snapshot
   * streams, so incrementing it invalidates existing snapshots. Increment it if snapshots written
   * with the previous settings may contain wrong values. Do not increment it if the same values are
   * merely written in a different notation.
   */
  public static final int VERSION = 2;

  static {
    TypeCaches.register(MAPPER::clearCaches);
  }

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
