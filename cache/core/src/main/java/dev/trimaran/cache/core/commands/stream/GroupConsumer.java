package dev.trimaran.cache.core.commands.stream;

import dev.trimaran.cache.core.model.Name;

/** A consumer of a {@link ConsumerGroup}. */
final class GroupConsumer {

  /** The {@link #activeMs} of a consumer that has not received an entry. */
  static final long NEVER = -1;

  private final Name name;
  private final int number;
  private final IdTable pending;
  private long seenMs;
  private long activeMs = NEVER;

  GroupConsumer(Name name, int number, IdTable pending, long seenMs) {
    this.name = name;
    this.number = number;
    this.pending = pending;
    this.seenMs = seenMs;
  }

  Name name() {
    return name;
  }

  /** Returns the number that identifies this consumer in its group's table of pending entries. */
  int number() {
    return number;
  }

  /** Returns the IDs of this consumer's pending entries. Only the group may modify the table. */
  IdTable pending() {
    return pending;
  }

  /**
   * Returns the time of the consumer's last attempt to read or claim entries, whether or not the
   * attempt succeeded. Changes to this time are not written to the append-only log.
   */
  long seenMs() {
    return seenMs;
  }

  void markSeen(long nowMs) {
    seenMs = Math.max(seenMs, nowMs);
  }

  /** Sets the last-seen time, also to an earlier time than that of the replay. */
  void restoreSeen(long atMs) {
    seenMs = atMs;
    activeMs = Math.min(activeMs, atMs);
  }

  /**
   * Returns the time at which the consumer last received a new or claimed entry, or {@link #NEVER}.
   * This time is not persisted.
   */
  long activeMs() {
    return activeMs;
  }

  void markActive(long atMs) {
    activeMs = Math.max(activeMs, atMs);
  }
}
