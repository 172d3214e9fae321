package dev.trimaran.chaos.process.events;

import java.util.Collection;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Chooses how the consumers of a group reply to each message, and records the replies. An event
 * counts as acknowledged once any consumer has acknowledged it, even if it is later redelivered and
 * gets a different reply. This class is thread-safe.
 */
final class ConsumerReplies {

  /** A consumer's reaction to a message. */
  enum ConsumerReply {
    ACK,
    RETRY,
    PARK,
    /** The consumer does not reply, so the server must redeliver the message. */
    SILENCE
  }

  private static final int RETRY_PERCENT = 4;
  private static final int PARK_PERCENT = 2;
  private static final int SILENCE_PERCENT = 1;

  private final Set<String> delivered = ConcurrentHashMap.newKeySet();
  private final Set<String> acknowledgedIds = ConcurrentHashMap.newKeySet();
  private final SplittableRandom random;
  private final Map<ConsumerReply, Long> counts = new EnumMap<>(ConsumerReply.class);
  private boolean acknowledgesAll;

  ConsumerReplies(SplittableRandom random) {
    this.random = random;
  }

  /** Acknowledges every message from now on. */
  synchronized void acknowledgeAll() {
    acknowledgesAll = true;
  }

  /** Records the delivery of an event and chooses the reply. */
  synchronized ConsumerReply replyTo(String id) {
    ConsumerReply reply = acknowledgesAll ? ConsumerReply.ACK : randomReply();
    delivered.add(id);
    if (reply == ConsumerReply.ACK) {
      acknowledgedIds.add(id);
    }
    counts.merge(reply, 1L, Long::sum);
    return reply;
  }

  private ConsumerReply randomReply() {
    int percent = random.nextInt(100);
    if (percent < RETRY_PERCENT) {
      return ConsumerReply.RETRY;
    }
    if (percent < RETRY_PERCENT + PARK_PERCENT) {
      return ConsumerReply.PARK;
    }
    return percent < RETRY_PERCENT + PARK_PERCENT + SILENCE_PERCENT
        ? ConsumerReply.SILENCE
        : ConsumerReply.ACK;
  }

  synchronized long count(ConsumerReply reply) {
    return counts.getOrDefault(reply, 0L);
  }

  /** Returns how many of the given events were never delivered. */
  long undelivered(Collection<String> ids) {
    return ids.stream().filter(id -> !delivered.contains(id)).count();
  }

  /** Returns how many of the given events were delivered but never acknowledged. */
  long unacknowledged(Collection<String> ids) {
    return ids.stream()
        .filter(id -> delivered.contains(id) && !acknowledgedIds.contains(id))
        .count();
  }
}
