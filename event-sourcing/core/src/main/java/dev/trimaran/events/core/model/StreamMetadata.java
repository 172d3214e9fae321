package dev.trimaran.events.core.model;

/**
 * The retention limits in a stream's metadata, which determine the events that readers can see. The
 * state machine ignores all other metadata.
 *
 * @param maxCount the number of most recent events that are visible, or 0 for no limit
 * @param maxAgeSeconds the maximum age of a visible event in seconds, or 0 for no limit
 * @param truncateBefore the first visible revision ({@code $tb} in the metadata)
 */
public record StreamMetadata(long maxCount, long maxAgeSeconds, long truncateBefore) {

  /** No limits. */
  public static final StreamMetadata NONE = new StreamMetadata(0, 0, 0);

  /** The limits of a metadata stream: only its last event is visible. */
  public static final StreamMetadata OF_METADATA = new StreamMetadata(1, 0, 0);

  /** The {@code truncateBefore} value that marks a stream as soft-deleted. */
  public static final long DELETED = Long.MAX_VALUE;

  /** The type of events in metadata streams. */
  public static final String EVENT_TYPE = "$metadata";

  public StreamMetadata withTruncateBefore(long revision) {
    return new StreamMetadata(maxCount, maxAgeSeconds, revision);
  }

  /**
   * Returns the cutoff for the maximum age: events created before the returned time are hidden at
   * {@code nowMillis}. Both times are in milliseconds since 1970.
   */
  public long oldestMillis(long nowMillis) {
    boolean unlimited = maxAgeSeconds == 0 || maxAgeSeconds > nowMillis / 1000;
    return unlimited ? Long.MIN_VALUE : nowMillis - maxAgeSeconds * 1000;
  }

  /** Returns the first visible revision of a stream, given its last revision. */
  public long first(long lastRevision) {
    long byCount = maxCount == 0 ? 0 : Math.max(0, lastRevision - maxCount + 1);
    return Math.max(byCount, truncateBefore);
  }
}
