package dev.trimaran.events.toolkit.limits;

import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** A stream's metadata: the JSON object in the last event of its metadata stream. */
public final class StreamMetadata {

  /** What precedes a stream's name in the name of its metadata stream. */
  public static final String PREFIX = "$$";

  public static final String EVENT_TYPE = "$metadata";
  public static final String MAX_COUNT = "$maxCount";
  public static final String TRUNCATE_BEFORE = "$tb";

  /** The value of {@link #TRUNCATE_BEFORE} that soft-deletes the stream. */
  public static final long DELETED = Long.MAX_VALUE;

  /** A field in the metadata of the event that holds the document, so an edit does not copy it. */
  private static final String TRUNCATED_FROM = "truncatedFrom";

  private StreamMetadata() {}

  /** Returns the metadata event of a truncation or deletion; see {@link #truncatedFrom}. */
  public static ProposedEvent truncation(byte[] previous, long before, long truncatedFrom) {
    JsonMapper json = JsonMapper.shared();
    ObjectNode document = parse(previous) instanceof ObjectNode old ? old : json.createObjectNode();
    return new ProposedEvent(
        UUID.randomUUID(),
        EVENT_TYPE,
        ContentType.JSON,
        json.writeValueAsBytes(document.put(TRUNCATE_BEFORE, before)),
        before == DELETED
            ? new byte[0]
            : json.writeValueAsBytes(Map.of(TRUNCATED_FROM, truncatedFrom)),
        List.of());
  }

  /** Returns whether a metadata event records the revision that {@link #truncatedFrom} returns. */
  public static boolean hasTruncatedFrom(ProposedEvent metadata) {
    return parse(metadata.metadata()).has(TRUNCATED_FROM);
  }

  /**
   * Returns a revision from which on no event was hidden by a deletion of the stream. {@code $tb}
   * alone is ambiguous, because an append to a deleted stream also sets it.
   */
  public static long truncatedFrom(ProposedEvent metadata) {
    return parse(metadata.metadata()).path(TRUNCATED_FROM).asLong(truncateBefore(metadata.data()));
  }

  /** Returns {@code $tb}, or 0 if the document does not set it. */
  public static long truncateBefore(byte[] document) {
    JsonNode value = parse(document).path(TRUNCATE_BEFORE);
    return isAtLeast(value, 0) ? value.longValue() : 0;
  }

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
