package dev.trimaran.raft.node;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.View;
import dev.trimaran.raft.node.wire.Frame;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The startup check that detects a data directory restored from an older copy. A starting member
 * asks its peers whether it has lost any votes or acknowledgments, and sends nothing else until all
 * have responded. Peers that are down or run an older release do not respond, so the check ends one
 * election timeout after the first frame from any peer.
 */
final class OlderCopyCheck {

  private final Set<NodeId> silent;
  private final Frame.StartCheck request;
  private final int timeout;
  private int ticks;

  /**
   * Creates the check for one startup.
   *
   * @param start a random ID that distinguishes responses to this startup from earlier ones
   * @param found the Raft state recovered from disk
   * @param timeout the timeout in ticks
   */
  OlderCopyCheck(Set<NodeId> others, long start, View found, int timeout) {
    this.silent = new TreeSet<>(others);
    this.request = new Frame.StartCheck(start, found.term(), found.lastIndex());
    this.timeout = timeout;
  }

  Frame.StartCheck request() {
    return request;
  }

  /** Returns the peers that have not responded yet. */
  Set<NodeId> silent() {
    return silent;
  }

  /** Starts the timeout if it is not already running. Called for every frame from a peer. */
  void heard() {
    ticks = Math.max(ticks, 1);
  }

  void tick() {
    ticks += ticks > 0 ? 1 : 0;
  }

  /**
   * Handles a peer's response.
   *
   * @return whether this node has lost something that it promised to the peer, or null if the
   *     response is for an earlier startup
   */
  @Nullable Boolean onResponse(NodeId from, Frame.StartCheckReply answer) {
    if (answer.start() != request.start()) {
      return null;
    }
    silent.remove(from);
    return answer.more();
  }

  boolean isOver() {
    return silent.isEmpty() || ticks > timeout;
  }
}
