package dev.trimaran.cache.cluster.gossip;

import dev.trimaran.cache.cluster.gossip.Gossip.Health;
import dev.trimaran.cache.cluster.gossip.GossipMessage.Facts;

/** What this member knows of another. */
final class GossipPeer {

  final int run;

  /** Only a rumour that overrides it replaces it. */
  Rumour state;

  /** Whether a probe of this member has failed in the peer's present incarnation. */
  boolean missedProbe;

  /** Until then this member repeats the accusation in {@link #state} to the peer alone. */
  long doubtedUntilMs;

  /** Before then a refused connection starts no further probe. */
  long nextUrgentProbeMs;

  /** Their number never falls. */
  Facts facts = Facts.NONE;

  GossipPeer(int run) {
    this.run = run;
    state = Rumour.alive(run, 0);
  }

  boolean isDead() {
    return state.health() == Health.DEAD;
  }

  void learnFacts(Facts heard) {
    if (heard.number() > facts.number()) {
      facts = heard;
    }
  }
}
