package dev.trimaran.events.core.group;

import java.util.LinkedHashSet;
import java.util.Set;

/** A consumer of a group and the messages that it has not acknowledged. */
final class Consumer {

  final long number;
  final int buffer;
  final long since;
  final Set<Message> unacknowledged = new LinkedHashSet<>();
  long total;
  long recent;

  Consumer(long number, int buffer, long since) {
    this.number = number;
    this.buffer = buffer;
    this.since = since;
  }

  boolean hasRoom() {
    return unacknowledged.size() < buffer;
  }

  /** Returns the consumer's statistics and resets its count of recently delivered messages. */
  GroupStatistics.ConsumerStatistics measure(long now) {
    long seconds = Math.max(1, (now - since) / 1_000);
    var statistics =
        new GroupStatistics.ConsumerStatistics(
            number,
            total,
            recent,
            (int) (total / seconds),
            buffer - unacknowledged.size(),
            unacknowledged.size());
    recent = 0;
    return statistics;
  }
}
