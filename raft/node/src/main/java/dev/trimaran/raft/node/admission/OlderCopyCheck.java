package dev.trimaran.raft.node.admission;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.View;
import dev.trimaran.raft.node.wire.Frame;
import java.util.Set;
import java.util.TreeSet;

/**
 * The startup check that detects whether a data directory was restored from an older copy. A
 * starting node sends its term and last log index to its peers. Each peer replies whether it has
 * previously received a vote or an acknowledgment from this node that goes beyond those values. If
 * so, this node has lost data. The node does not participate in Raft until the check is over.
 *
 * <p>The check is over when all peers have replied. However, a peer that is down or runs an older
 * release never replies. The check therefore also has a time limit of one election timeout, counted
 * from the first message received from any peer. The only voter of a group starts the timeout at
 * once, because a learner that is down must not keep the group from serving.
 *
 * <p>The members in an older copy may be outdated. The check therefore also asks every other node
 * that makes contact, and believes any node that remembers more than the disk holds.
 */
final class OlderCopyCheck {

  private final Set<NodeId> pendingPeers;
  private final Set<NodeId> answered = new TreeSet<>();
  private final Frame.StartCheck request;
  private final int timeout;
  private int ticks;

  /**
   * Creates the check for one startup.
   *
   * @param startId a random ID for this startup, used to ignore responses that belong to an earlier
   *     startup
   * @param recovered the Raft state recovered from disk
   * @param timeout the timeout in ticks
   */
  OlderCopyCheck(Set<NodeId> others, long startId, View recovered, int timeout) {
    this.pendingPeers = new TreeSet<>(others);
    this.request = new Frame.StartCheck(startId, recovered.term(), recovered.lastIndex());
    this.timeout = timeout;
  }

  Frame.StartCheck request() {
    return request;
  }

  /** Returns the peers that have not responded yet. */
  Set<NodeId> pendingPeers() {
    return pendingPeers;
  }

  /** Includes the sender in the check, and starts the timeout. Called for every accepted frame. */
  void onFrame(NodeId from) {
    if (!answered.contains(from)) {
      pendingPeers.add(from);
    }
    startTimeout();
  }

  /** Starts the timeout if it is not already running. */
  void startTimeout() {
    ticks = Math.max(ticks, 1);
  }

  void tick() {
    ticks += ticks > 0 ? 1 : 0;
  }

  /** Records a peer's response, or returns false if it belongs to an earlier startup. */
  boolean onResponse(NodeId from, Frame.StartCheckReply response) {
    if (response.startId() != request.startId()) {
      return false;
    }
    pendingPeers.remove(from);
    answered.add(from);
    return true;
  }

  boolean isFinished() {
    return pendingPeers.isEmpty() || ticks > timeout;
  }
}
