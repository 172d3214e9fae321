package dev.trimaran.cache.cluster.gossip;

import java.util.List;

/**
 * What one member sends to another. Each message also says that its sender is alive.
 *
 * @param incarnation of the sender
 */
record GossipMessage(long incarnation, Body body, List<Rumour> rumours) {

  /** The purpose of a message. */
  sealed interface Body {}

  /** Asks for an ack with the same number. */
  record Ping(long number, Facts facts) implements Body {}

  /** Answers a ping, or a ping request whose target has answered. The facts are the sender's. */
  record Ack(long number, Facts facts) implements Body {}

  /** Asks a relay to ping the target. */
  record PingRequest(long number, int target) implements Body {}

  /** The relay is there, but the target has not answered it. */
  record Nack(long number) implements Body {}

  /** The message is sent for its rumours alone. */
  record OnlyRumours() implements Body {}

  /**
   * A part of all that the sender knows.
   *
   * @param pulls whether the receiver should answer with all that it knows
   */
  record Push(boolean pulls, List<Known> members) implements Body {}

  /** All that is known of one member. */
  record Known(Rumour state, Facts facts) {}

  /**
   * What a member says of itself.
   *
   * @param number grows with each change
   */
  record Facts(long number, byte[] bytes) {
    static final Facts NONE = new Facts(0, new byte[0]);
  }
}
