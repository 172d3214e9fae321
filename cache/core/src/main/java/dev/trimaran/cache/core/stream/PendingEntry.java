package dev.trimaran.cache.core.stream;

/**
 * An entry that a group has delivered but that has not been acknowledged. Instances are temporary
 * copies of a table row.
 *
 * @param deliveredMs the time of the last delivery
 * @param deliveries the number of deliveries; never negative
 */
record PendingEntry(StreamId id, GroupConsumer consumer, long deliveredMs, long deliveries) {

  /** Returns the milliseconds since the last delivery, or 0 if the clock has gone backward. */
  long idleMs(long nowMs) {
    return Math.max(0, nowMs - deliveredMs);
  }

  /** Returns whether the entry has been idle for at least {@code ms} milliseconds. */
  boolean isIdleFor(long ms, long nowMs) {
    return idleMs(nowMs) >= ms;
  }

  /** Returns the delivery count plus one, saturating at {@link Long#MAX_VALUE}. */
  long oneMoreDelivery() {
    return deliveries == Long.MAX_VALUE ? deliveries : deliveries + 1;
  }
}
