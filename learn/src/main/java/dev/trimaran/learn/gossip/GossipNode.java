package dev.trimaran.learn.gossip;

import java.util.List;

/** The environment of one member: its peers, the network and a source of random numbers. */
public interface GossipNode {

  /** Returns the name of this member. */
  String self();

  /** Returns the other members, always in the same order. */
  List<String> peers();

  /** Returns a random number from 0 to {@code bound - 1}. */
  int random(int bound);

  /** Sends a message. The network may lose or delay it. */
  void send(String to, Probe probe);

  /** Returns the number of periods for which a member is suspected before it is declared dead. */
  int suspicionPeriods();
}
