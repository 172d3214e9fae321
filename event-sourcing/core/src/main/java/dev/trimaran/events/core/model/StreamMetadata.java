package dev.trimaran.events.core.model;

/**
 * The limits in a stream's metadata, which decide which of its events readers see. The log ignores
 * the rest of the metadata.
 *
 * @param maxCount how many of the latest events are visible; 0: all
 * @param maxAgeSeconds the age in seconds up to which events are visible; 0: any
 * @param truncateBefore the first visible revision
 */
public record StreamMetadata(long maxCount, long maxAgeSeconds, long truncateBefore) {

  /** No limits. */
  public static final StreamMetadata NONE = new StreamMetadata(0, 0, 0);

  /** The limits of a metadata stream: only its last event is visible. */
  public static final StreamMetadata OF_METADATA = new StreamMetadata(1, 0, 0);

  /** The {@code $tb} of a soft-deleted stream. */
  public static final long DELETED = Long.MAX_VALUE;

  /** The type of events in metadata streams. */
  public static final String EVENT_TYPE = "$metadata";

  public StreamMetadata withTruncateBefore(long revision) {
    return new StreamMetadata(maxCount, maxAgeSeconds, revision);
  }

  /** The earliest creation time of a visible event; both times are milliseconds since 1970. */
  public long oldestMillis(long nowMillis) {
    boolean unlimited = maxAgeSeconds == 0 || maxAgeSeconds > nowMillis / 1000;
    return unlimited ? Long.MIN_VALUE : nowMillis - maxAgeSeconds * 1000;
  }

  /** The first visible revision of a stream, given its last one. */
  public long first(long lastRevision) {
    long byCount = maxCount == 0 ? 0 : Math.max(0, lastRevision - maxCount + 1);
    return Math.max(byCount, truncateBefore);
  }
}
