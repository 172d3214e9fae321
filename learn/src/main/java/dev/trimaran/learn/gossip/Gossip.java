package dev.trimaran.learn.gossip;

/**
 * One member's failure detector. The class has a public constructor that takes a {@link
 * GossipNode}. At first it believes that all members are alive, in incarnation 0.
 */
public interface Gossip {

  /** What this member believes of a member, itself included. It changes nothing. */
  Rumour about(String member);

  /** A protocol period ends, and the next begins. */
  void onPeriod();

  /** The middle of a period: the ack to a direct ping should have come by now. */
  void onAckTimeout();

  /** A message arrived. It may be from an earlier period. */
  void onMessage(String from, Probe probe);
}
