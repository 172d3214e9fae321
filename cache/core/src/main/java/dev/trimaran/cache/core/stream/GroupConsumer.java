package dev.trimaran.cache.core.stream;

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

  /** Stands for it in the rows of its group. */
  int number() {
    return number;
  }

  /** The ids of the group's pending entries that are this consumer's; only the group changes it. */
  IdTable pending() {
    return pending;
  }

  /**
   * When it last tried to read or claim, with or without success. The journal does not have this.
   */
  long seenMs() {
    return seenMs;
  }

  void seen(long nowMs) {
    seenMs = nowMs;
  }

  /** When it last received a new or a claimed entry, or {@link #NEVER}. No file has this. */
  long activeMs() {
    return activeMs;
  }

  void active(long atMs) {
    activeMs = atMs;
  }
}
