package dev.trimaran.cache.cluster.gossip;

import java.util.List;

/**
 * A message from one member to another. Every message also implies that its sender is alive.
 *
 * @param incarnation the sender's incarnation number
 */
record GossipMessage(long incarnation, Body body, List<Rumor> rumors) {

  /** The purpose of a message. */
  sealed interface Body {}

  /** Asks for an ack with the same sequence number. */
  record Ping(long number, Metadata metadata) implements Body {}

  /** Answers a ping, or a ping request whose target has answered. The metadata is the sender's. */
  record Ack(long number, Metadata metadata) implements Body {}

  /** Asks a relay to ping the target. */
  record PingRequest(long number, int target) implements Body {}

  /** Reports that the relay is reachable but the target has not answered it. */
  record Nack(long number) implements Body {}

  /** The body of a message that only carries rumors. */
  record OnlyRumors() implements Body {}

  /**
   * A part of the sender's full state.
   *
   * @param pulls whether the recipient should answer with its own full state
   */
  record Push(boolean pulls, List<Known> members) implements Body {}

  /** Everything that is known about one member. */
  record Known(Rumor state, Metadata metadata) {}

  /**
   * The metadata that a member publishes about itself.
   *
   * @param number the version, which increases with each change
   */
  record Metadata(long number, byte[] bytes) {
    static final Metadata NONE = new Metadata(0, new byte[0]);
  }
}
