package dev.trimaran.cache.core.stream;

/**
 * An entry that a group has delivered and nobody has acknowledged; made for a moment from its row.
 *
 * @param deliveredMs the time of the last delivery
 * @param deliveries how often it was delivered, never negative
 */
record PendingEntry(StreamId id, GroupConsumer consumer, long deliveredMs, long deliveries) {

  /** Milliseconds since the last delivery; 0 where the clock has gone back. */
  long idleMs(long nowMs) {
    return Math.max(0, nowMs - deliveredMs);
  }

  /** Whether it has waited so long; 0 or less holds for every entry. */
  boolean isIdleFor(long ms, long nowMs) {
    return idleMs(nowMs) >= ms;
  }

  /** The count after another delivery; it stays at the largest number. */
  long oneMoreDelivery() {
    return deliveries == Long.MAX_VALUE ? deliveries : deliveries + 1;
  }
}
