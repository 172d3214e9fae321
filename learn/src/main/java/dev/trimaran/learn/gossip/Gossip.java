package dev.trimaran.learn.gossip;

/**
 * The failure detector of one member. Your class needs a public constructor that takes a {@link
 * GossipNode}. A new instance must consider all members alive, with incarnation 0 (see {@link
 * Rumour}).
 */
public interface Gossip {

  /**
   * Returns what this member currently believes about the health of {@code member}, which may be
   * this member itself. This method must not change any state.
   */
  Rumour about(String member);

  /** Called when one protocol period ends and the next begins. */
  void onPeriod();

  /**
   * Called in the middle of a period. By this time, a live member should have acknowledged the ping
   * that was sent to it at the start of the period.
   */
  void onAckTimeout();

  /** Called when a message arrives. The message may be from an earlier period. */
  void onMessage(String from, Probe probe);
}
