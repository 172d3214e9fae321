package dev.trimaran.events.core.group;

import dev.trimaran.events.core.model.EventId;

/** An action that the caller of {@link Group#step} must carry out for the group. */
public sealed interface GroupEffect {

  /** Confirm the consumer's subscription. */
  record Accept(long consumer) implements GroupEffect {}

  /** Reject the consumer, because the group has reached its maximum number of consumers. */
  record Reject(long consumer) implements GroupEffect {}

  /** Close the consumer's connection, because the consumer was removed from the group. */
  record Drop(long consumer) implements GroupEffect {}

  /**
   * Send an event to a consumer.
   *
   * @param retries the number of previous deliveries
   */
  record Deliver(long consumer, GroupEvent event, int retries) implements GroupEffect {}

  /** Do not send a {@link GroupInput.Deferred} message that is still waiting. */
  record Recall(long consumer, EventId id) implements GroupEffect {}

  /**
   * Append an event to the group's stream of parked (dead-letter) messages. When the append is
   * durable, report it with {@link GroupInput.Parked}.
   */
  record Park(GroupEvent event, String reason) implements GroupEffect {}

  /**
   * Write a checkpoint and report the outcome with {@link GroupInput.CheckpointDone}. At most one
   * write is outstanding.
   */
  record WriteCheckpoint(GroupCheckpoint checkpoint) implements GroupEffect {}

  /**
   * Read the next page of events from the source stream. At the end of the stream, wait for new
   * events. At most one read is outstanding.
   */
  record Read(long from, int max) implements GroupEffect {}

  /** Read a page of parked messages. At most one such read is outstanding. */
  record ReadParked(long from, int max) implements GroupEffect {}

  /**
   * Remove the parked messages whose revision is less than {@code before}, and report the outcome
   * with {@link GroupInput.TruncateDone}. At most one truncation is outstanding.
   */
  record TruncateParked(long before) implements GroupEffect {}
}
