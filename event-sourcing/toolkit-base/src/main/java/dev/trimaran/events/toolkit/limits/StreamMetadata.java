package dev.trimaran.events.toolkit.limits;

import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A stream's metadata: the JSON object in the last event of its metadata stream. */
public final class StreamMetadata {

  /** What precedes a stream's name in the name of its metadata stream. */
  public static final String PREFIX = "$$";

  public static final String EVENT_TYPE = "$metadata";
  public static final String MAX_COUNT = "$maxCount";
  public static final String TRUNCATE_BEFORE = "$tb";

  /** The value of {@link #TRUNCATE_BEFORE} that soft-deletes the stream. */
  public static final long DELETED = Long.MAX_VALUE;

  private StreamMetadata() {}

  /** Returns the name of the stream that a metadata stream describes. */
  public static String describedStream(String metadataStream) {
    return metadataStream.substring(PREFIX.length());
  }

  /** Parses a document, and returns a missing node if it is not JSON. */
  public static JsonNode parse(byte[] document) {
    try {
      return JsonMapper.shared().readTree(document);
    } catch (JacksonException e) {
      return JsonMapper.shared().missingNode();
    }
  }

  /** Returns whether a value is a 64-bit integer of at least {@code min}. */
  public static boolean isAtLeast(JsonNode value, long min) {
    return value.isIntegralNumber() && value.canConvertToLong() && value.longValue() >= min;
  }

  /** Returns how many events are visible. As in a cluster, a malformed value sets no limit. */
  public static long maxCount(byte[] document) {
    JsonNode value = parse(document).path(MAX_COUNT);
    return isAtLeast(value, 1) ? value.longValue() : Long.MAX_VALUE;
  }
}
