package dev.trimaran.learn.gossip;

import java.util.List;

/** The world of one member. */
public interface GossipNode {

  String self();

  /** The other members, always in the same order. */
  List<String> peers();

  /** A random number from 0 to {@code bound - 1}. */
  int random(int bound);

  /** Sends a message. The network may lose or delay it. */
  void send(String to, Probe probe);

  /** For how many periods a member is a suspect before it counts as dead. */
  int suspicionPeriods();
}
