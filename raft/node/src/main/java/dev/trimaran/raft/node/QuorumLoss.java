package dev.trimaran.raft.node;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Message;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Detects that a group has permanently lost its quorum. This happens when so many voters are
 * waiting to rejoin that the rest cannot elect a leader, because rejoining requires a leader. Runs
 * on the driver's loop.
 */
final class QuorumLoss {

  /**
   * The detection delay, in election timeouts. A participating voter would start an election within
   * this time, and its peers would notice.
   */
  private static final int DETECTION_DELAY = 10;

  /** The interval at which the error is logged again, as a multiple of the detection delay. */
  private static final int REMINDER = 6;

  private final RaftNodeConfig config;
  private final long detectionTicks;

  /** The tick at which each peer last sent a rejoin handshake. */
  private final Map<NodeId, Long> rejoinHandshake = new HashMap<>();

  /** The tick at which each peer last sent a message that only a participating voter sends. */
  private final Map<NodeId, Long> lastActive = new HashMap<>();

  private long ticks;
  private long since;
  private @Nullable String why;

  QuorumLoss(RaftNodeConfig config) {
    this.config = config;
    this.detectionTicks = (long) DETECTION_DELAY * config.raft().electionTicks();
  }

  /** Records a rejoin handshake. The peer may already have been readmitted. */
  void rejoinHandshake(NodeId from) {
    rejoinHandshake.put(from, ticks);
  }

  /** Records a message if it proves that the peer is a participating voter. */
  void heard(NodeId from, Message message) {
    if (!rejoinHandshake.isEmpty()
        && (message instanceof Message.VoteRequest || message instanceof Message.AppendRequest)) {
      lastActive.put(from, ticks);
    }
  }

  /**
   * Counts a tick.
   *
   * @param rejoins whether this node is itself waiting to rejoin
   */
  void tick(boolean rejoins, boolean leaderKnown) {
    ticks++;
    rejoinHandshake.values().removeIf(last -> ticks - last > detectionTicks);
    if (rejoinHandshake.isEmpty()) {
      lastActive.clear();
    }
    long waiting =
        rejoinHandshake.keySet().stream().filter(this::isSilent).count() + (rejoins ? 1 : 0);
    int voters = config.voters().size();
    if (leaderKnown || voters - waiting > voters / 2) {
      since = ticks;
      why = null;
    } else if ((ticks - since) % (REMINDER * detectionTicks) == detectionTicks) {
      why = text(waiting, voters);
      config.logger().error("{}", why);
    }
  }

  private boolean isSilent(NodeId peer) {
    return ticks - lastActive.getOrDefault(peer, Long.MIN_VALUE / 2) > detectionTicks;
  }

  private String text(long waiting, int voters) {
    return String.format(
        Locale.ROOT,
        "%d of the %d voters of group %d have lost their data directories and are waiting to"
            + " rejoin. Rejoining requires a leader, and the remaining voters are too few to elect"
            + " one. If the group has never stored any data, stop all nodes, move the group's files"
            + " out of the data directory on each node, and start the nodes without"
            + " --initial-cluster-state rejoin (RaftNodeConfig.withRejoin in Java). If the group"
            + " has stored data, keep the existing directories and restore a backup into new"
            + " directories",
        waiting,
        voters,
        config.group());
  }

  /** Returns an explanation and a remedy if the quorum is lost, otherwise null. */
  @Nullable String why() {
    return why;
  }
}
