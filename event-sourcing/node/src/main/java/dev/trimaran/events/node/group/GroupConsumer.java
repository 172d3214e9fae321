package dev.trimaran.events.node.group;

import dev.trimaran.events.core.group.GroupEvent;

/**
 * The callbacks through which a consumer group sends events and notifications to a consumer. They
 * are called by one thread at a time and must not block.
 */
public interface GroupConsumer {

  /** Identifies the consumer in statistics. */
  Identity identity();

  /** Called when the group has accepted the consumer. Events follow. */
  void accepted();

  /** Sends an event to the consumer. */
  void event(GroupEvent event, int retries);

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
