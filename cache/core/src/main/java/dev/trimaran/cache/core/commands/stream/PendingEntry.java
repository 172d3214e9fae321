package dev.trimaran.cache.core.commands.stream;

/**
 * A stream entry that has been delivered to a consumer but not yet acknowledged. An instance is a
 * temporary copy of data that is stored in the {@link ConsumerGroup}.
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
