package dev.trimaran.events.core.group;

import dev.trimaran.events.core.model.EventId;
import java.util.List;

/**
 * A request or notification that the state machine of a consumer group processes. A <em>parked</em>
 * message is a message that the group has moved to its dead-letter stream.
 */
public sealed interface GroupInput {

  /**
   * A consumer connects.
   *
   * @param consumer a number that is unique for the lifetime of the group
   * @param buffer the maximum number of unacknowledged messages that the consumer accepts
   */
  record Connect(long consumer, int buffer) implements GroupInput {}

  /** A consumer disconnected: the group retries its unacknowledged messages. */
  record Disconnect(long consumer) implements GroupInput {}

  /** A consumer has handled messages. */
  record Ack(long consumer, List<EventId> ids) implements GroupInput {}

  /** A consumer could not handle messages. */
  record Nack(long consumer, List<EventId> ids, NackAction action, String reason)
      implements GroupInput {}

  /**
   * The result of a {@link GroupEffect.Read}.
   *
   * @param events the events that match the group's filter, in order
   * @param next the revision (or, in {@code $all}, the position) at which the next read starts
   * @param end whether the page reached the end of the stream
   */
  record Page(List<GroupEvent> events, long next, boolean end) implements GroupInput {}

  /**
   * An operator replays the parked messages.
   *
   * @param stop the exclusive end revision in the stream of parked messages, or {@link
   *     Long#MAX_VALUE} for all currently parked messages
   */
  record Replay(long stop) implements GroupInput {}

  /**
   * An operator removes the parked messages.
   *
   * @param stop the exclusive end revision in the stream of parked messages, or {@link
   *     Long#MAX_VALUE} for all currently parked messages
   */
  record DiscardParked(long stop) implements GroupInput {}

  /**
   * The result of a {@link GroupEffect.ReadParked}.
   *
   * @param events the parked messages in order, except those whose event has been deleted
   * @param next the revision at which the next read starts
   */
  record ParkedPage(List<GroupEvent> events, long next) implements GroupInput {}

  /**
   * A message is durably parked.
   *
   * @param place its revision in the stream of parked messages
   */
  record Parked(EventId id, long place) implements GroupInput {}

  /** Parking a message failed: the group tries again at the next tick. */
  record ParkFailed(EventId id) implements GroupInput {}

  /** The write requested by a {@link GroupEffect.WriteCheckpoint} succeeded or failed. */
  record CheckpointDone(boolean written) implements GroupInput {}

  /** Truncation of the stream of parked messages succeeded or failed. */
  record TruncateDone(boolean written) implements GroupInput {}

  /**
   * The group's share of memory has changed.
   *
   * @param bytes the group stops reading while its messages total at least this many bytes
   * @param readsAhead whether the group may read while all its consumers' buffers are full
   */
  record Limit(long bytes, boolean readsAhead) implements GroupInput {}

  /**
   * Deliveries of the previous step wait for memory or for their connection. Until a message is
   * {@link Sent}, a timeout or a disconnect does not count as one of its retries.
   */
  record Deferred(List<EventId> ids) implements GroupInput {}

  /** A deferred message is being sent, so its timeout starts again. */
  record Sent(long consumer, EventId id) implements GroupInput {}

  /** Time has passed. */
  record Tick() implements GroupInput {}
}
