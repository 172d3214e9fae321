package dev.trimaran.cache.cluster.replication;

import dev.trimaran.cache.cluster.link.Peer;
import org.jspecify.annotations.Nullable;

/** A copy of one virtual node, as its primary sees it. */
final class Follower {

  /** The token of a probe that expects nothing. */
  static final long NO_TOKEN = 0;

  enum State {
    /** The answer to a probe will show what it needs. */
    UNKNOWN,
    /** It cannot go on from what it has, and waits for its resync. */
    BEHIND,
    /** It computes its checksums. */
    COMPARING,
    /** It gets entries and units. */
    RESYNCING,
    /** It gets units. */
    STREAMING
  }

  final Peer peer;
  State state = State.UNKNOWN;

  /** Answers to probes with an earlier stamp say nothing about the present state. */
  long since;

  /** The last version of this epoch that it has acknowledged as a whole copy. */
  long matched;

  /** The stamp of the last probe of this epoch that it has answered. */
  long confirmed;

  /** When it was last as its primary expected. */
  long soundMs;

  /** Whether it has agreed as a whole copy since it is {@link State#STREAMING}. */
  boolean inStep;

  /** Whether it has no room for more. */
  boolean full;

  long token;
  @Nullable Resync resync;

  Follower(Peer peer, long since, long nowMs) {
    this.peer = peer;
    this.since = since;
    soundMs = nowMs;
  }

  void become(State next, long stamp) {
    state = next;
    since = stamp + 1;
    inStep = false;
    resync = null;
  }

  boolean getsUnits() {
    return state == State.STREAMING || state == State.RESYNCING;
  }

  /** What a probe expects of it, where the primary is at that version. */
  long expected(long last) {
    return getsUnits() ? last : state == State.COMPARING ? token : NO_TOKEN;
  }
}
