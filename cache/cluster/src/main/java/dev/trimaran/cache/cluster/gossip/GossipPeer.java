package dev.trimaran.cache.cluster.gossip;

import dev.trimaran.cache.cluster.gossip.Gossip.Health;
import dev.trimaran.cache.cluster.gossip.GossipMessage.Metadata;

/** The state of another member, as this member knows it. */
final class GossipPeer {

  final int run;

  /** The peer's current state. Only a rumor that {@link Rumor#overrides} it can replace it. */
  Rumor state;

  /** Whether one of this member's probes has failed in the peer's current incarnation. */
  boolean missedProbe;

  /** Until this time, the accusation in {@link #state} is sent only to the peer itself. */
  long doubtedUntilMs;

  /** Before this time, a refused connection does not start another probe. */
  long nextUrgentProbeMs;

  /** The peer's metadata. Its version never decreases. */
  Metadata metadata = Metadata.NONE;

  GossipPeer(int run) {
    this.run = run;
    state = Rumor.alive(run, 0);
  }

  boolean isDead() {
    return state.health() == Health.DEAD;
  }

  void updateMetadata(Metadata heard) {
    if (heard.number() > metadata.number()) {
      metadata = heard;
    }
  }
}
