package dev.trimaran.raft.kv.api.call;

import dev.trimaran.raft.kv.api.config.ApiLimits;
import dev.trimaran.raft.node.RaftNode;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Detects that this node has lost contact with the Raft leader. Clients that send the gRPC metadata
 * {@code hasleader: true} want an error in that case, because an isolated node may have stale data.
 *
 * <p>For such clients, a unary call fails immediately while no leader is known. A stream is closed
 * or rejected only after three election timeouts without a leader. Clients reopen their streams
 * right after a leader crashes, while the election is still running. Without the delay they would
 * get "no leader", and etcd's client never retries a watch after that error.
 */
public final class LeaderMonitor {

  private static final int LEADERLESS_ELECTION_TIMEOUTS = 3;

  private final RaftNode node;
  private final long electionNanos;
  private final Set<Runnable> callbacks = ConcurrentHashMap.newKeySet();
  private long lastSeen;
  private volatile boolean isLeaderLost;

  public LeaderMonitor(RaftNode node, ApiLimits limits, long now) {
    this.node = node;
    this.electionNanos = limits.electionTimeout().toNanos();
    this.lastSeen = now;
  }

  boolean isLeaderless() {
    return node.view().leader() == null;
  }

  /** Returns whether this node has had no leader for so long that streams must be closed. */
  boolean isLeaderLost() {
    return isLeaderLost;
  }

  /**
   * Registers a callback that runs once this node has had no leader for three election timeouts.
   */
  public void watch(Runnable callback) {
    callbacks.add(callback);
  }

  public void unwatch(Runnable callback) {
    callbacks.remove(callback);
  }

  /**
   * Checks for the loss of the leader. Must be called from a single thread, several times per
   * election timeout.
   */
  public void tick(long now) {
    if (!isLeaderless()) {
      lastSeen = now;
    }
    isLeaderLost = now - lastSeen >= LEADERLESS_ELECTION_TIMEOUTS * electionNanos;
    if (isLeaderLost) {
      for (Runnable callback : callbacks) {
        callbacks.remove(callback);
        callback.run();
      }
    }
  }
}
