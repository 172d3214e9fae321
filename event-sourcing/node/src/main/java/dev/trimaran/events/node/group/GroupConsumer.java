package dev.trimaran.events.node.group;

import dev.trimaran.events.core.group.GroupEvent;
import java.io.IOException;

/**
 * The callbacks through which a consumer group sends events and notifications to a consumer. Only
 * {@link #awaitReady} and {@link #event} may block, and {@link #ended} can be called while they do.
 */
public interface GroupConsumer {

  /** Identifies the consumer in statistics. */
  Identity identity();

  /** Called when the group has accepted the consumer. Events follow. */
  void accepted();

  /** Sends an event, unless that would have to wait. Returns whether the event was sent. */
  boolean tryEvent(GroupEvent event, int retries) throws IOException;

  /** Waits until the consumer has read its earlier events. Throws if its call has ended. */
  void awaitReady() throws InterruptedException;

  /** Waits for memory, runs {@code onSending}, and sends an event. */
  void event(GroupEvent event, int retries, Runnable onSending)
      throws IOException, InterruptedException;

  /** Called when an event cannot be read or sent. The consumer must then disconnect. */
  void failed(Exception failure);

  /** Called when the consumer is rejected or removed from the group. */
  void ended(CloseReason end);

  /** The reason why a consumer's call is closed. */
  enum CloseReason {
    /** The group has reached its maximum number of consumers. */
    REJECTED,
    /** The group was deleted or updated, or the consumer asked to stop. */
    DROPPED,
    /** This node lost leadership or must restart the group. The client should reconnect. */
    LEADERSHIP_LOST
  }

  /**
   * Identifies a consumer in statistics.
   *
   * @param from the client's address
   * @param connection the name that the client gave its connection
   */
  record Identity(String from, String user, String connection) {}
}
