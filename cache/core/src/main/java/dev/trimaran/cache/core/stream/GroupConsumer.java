package dev.trimaran.cache.core.stream;

import dev.trimaran.cache.core.model.Name;

/** A consumer of a {@link ConsumerGroup}. */
final class GroupConsumer {

  private final Name name;
  private final int number;
  private final IdTable pending;
  private long seenMs;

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

  /** When it last read or claimed. The journal does not have this. */
  long seenMs() {
    return seenMs;
  }

  void seen(long nowMs) {
    seenMs = nowMs;
  }
}
