package dev.trimaran.events.core.group;

import java.util.LinkedHashSet;
import java.util.Set;

/** A consumer of a group and the messages that it has not acknowledged. */
final class Consumer {

  final long number;
  final int buffer;
  final long connectedAt;
  final Set<Message> unacknowledged = new LinkedHashSet<>();
  long totalDeliveries;
  long recentDeliveries;

  Consumer(long number, int buffer, long connectedAt) {
    this.number = number;
    this.buffer = buffer;
    this.connectedAt = connectedAt;
  }

  boolean hasRoom() {
    return unacknowledged.size() < buffer;
  }

  /** Returns the consumer's statistics and resets its count of recently delivered messages. */
  GroupStatistics.ConsumerStatistics measure(long now) {
    long seconds = Math.max(1, (now - connectedAt) / 1_000);
    var statistics =
        new GroupStatistics.ConsumerStatistics(
            number,
            totalDeliveries,
            recentDeliveries,
            (int) (totalDeliveries / seconds),
            buffer - unacknowledged.size(),
            unacknowledged.size());
    recentDeliveries = 0;
    return statistics;
  }
}
