package dev.trimaran.learn.gossip;

/**
 * The failure detector of one member. Your class needs a public constructor that takes a {@link
 * GossipNode}. A new instance must consider all members alive, with incarnation 0 (see {@link
 * Rumour}).
 */
public interface Gossip {

  /**
   * Returns this member's current belief about the given member. The argument may also be this
   * member's own name. This method must not change any state.
   */
  Rumour about(String member);

  /** Called when one protocol period ends and the next begins. */
  void onPeriod();

  /** Called in the middle of a period, when the ack for a direct ping should have arrived. */
  void onAckTimeout();

  /** Called when a message arrives. The message may be from an earlier period. */
  void onMessage(String from, Probe probe);
}
