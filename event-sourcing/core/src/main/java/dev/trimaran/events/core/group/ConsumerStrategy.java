package dev.trimaran.events.core.group;

import java.util.Optional;

/** The strategy that selects the consumer for each message. */
public enum ConsumerStrategy {
  /** Sends messages to one consumer until its buffer is full, and then moves on to the next. */
  DISPATCH_TO_SINGLE("DispatchToSingle"),
  /** Rotates through the consumers that have buffer space. */
  ROUND_ROBIN("RoundRobin"),
  /** Sends all events of a stream to the same consumer. */
  PINNED("Pinned"),
  /**
   * Sends all events with the same {@code $correlationId} to the same consumer. Events without a
   * correlation id are routed as in {@link #PINNED}.
   */
  PINNED_BY_CORRELATION("PinnedByCorrelation");

  private final String text;

  ConsumerStrategy(String text) {
    this.text = text;
  }

  /** Returns the name that clients use for this strategy. */
  public String text() {
    return text;
  }

  public boolean pinned() {
    return this == PINNED || this == PINNED_BY_CORRELATION;
  }

  public static Optional<ConsumerStrategy> of(String text) {
    for (ConsumerStrategy strategy : values()) {
      if (strategy.text.equals(text)) {
        return Optional.of(strategy);
      }
    }
    return Optional.empty();
  }
}
