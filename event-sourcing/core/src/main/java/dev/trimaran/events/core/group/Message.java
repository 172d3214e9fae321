package dev.trimaran.events.core.group;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An event that a consumer group holds in memory, together with its delivery state. */
final class Message {

  /** The stages in the life cycle of a message. */
  enum Phase {
    /** The message has been read but not yet delivered. */
    FRESH,
    /** The message has been delivered to a consumer but not yet acknowledged. */
    DELIVERED,
    /** The message is waiting for redelivery. */
    RETRYING,
    /** The message is being written to the group's dead-letter stream. */
    PARKING,
    SETTLED
  }

  /** The number of recent consumers whose late acknowledgment is accepted. */
  private static final int MAX_RECIPIENTS = 16;

  final GroupEvent event;

  /** The time at which the group read the message. */
  final long readAt;

  int retries;
  Phase phase = Phase.FRESH;

  /** The number of deliveries since the group was started. */
  int deliveries;

  /** The time of the latest delivery. */
  long deliveredAt;

  @Nullable Consumer consumer;
  String reason = "";

  /** Whether the latest delivery is deferred. Invariant: only in the phase {@code DELIVERED}. */
  boolean unsent;

  private final List<Long> recipients = new ArrayList<>(1);

  Message(GroupEvent event, int retries, long readAt) {
    this.event = event;
    this.retries = retries;
    this.readAt = readAt;
  }

  void markDeliveredTo(Consumer recipient) {
    consumer = recipient;
    phase = Phase.DELIVERED;
    deliveries++;
    if (!recipients.contains(recipient.number)) {
      if (recipients.size() == MAX_RECIPIENTS) {
        recipients.removeFirst();
      }
      recipients.add(recipient.number);
    }
  }

  /** Returns whether the message was recently delivered to the given consumer. */
  boolean wasDeliveredTo(long consumer) {
    return recipients.contains(consumer);
  }
}
