package dev.trimaran.raft.node.admission;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.Message;
import dev.trimaran.raft.node.settings.NodeSettings;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Detects that a Raft group has permanently lost its quorum. A voter that has lost its data
 * directory may not vote until it has rejoined the group, and rejoining requires a leader. If too
 * many voters are waiting to rejoin, the remaining voters cannot elect a leader, and the group
 * cannot recover without an operator.
 *
 * <p>A voter that wants to rejoin announces this repeatedly with a message called a rejoin
 * handshake. A peer is considered to be waiting to rejoin if it keeps sending this message but
 * sends no vote requests or AppendEntries requests.
 *
 * <p>This class runs on the node's main event loop and measures time in clock ticks.
 */
final class QuorumLoss {

  /**
   * The number of election timeouts for which the group must be without a quorum before the loss is
   * reported. Within this time, every peer that is allowed to vote will have requested votes, so it
   * cannot be mistaken for a peer that is waiting to rejoin.
   */
  private static final int DETECTION_ELECTION_TIMEOUTS = 10;

  /**
   * The interval between repetitions of the error message, as a multiple of {@link
   * #DETECTION_ELECTION_TIMEOUTS}.
   */
  private static final int REPEAT_INTERVAL_FACTOR = 6;

  private final NodeSettings config;
  private final long detectionTicks;

  /** For each peer, the tick at which its last rejoin handshake arrived. */
  private final Map<NodeId, Long> rejoinHandshake = new HashMap<>();

  /** For each peer, the tick at which its last vote request or AppendEntries request arrived. */
  private final Map<NodeId, Long> lastActive = new HashMap<>();

  private long ticks;
  private long lastHealthyTick;
  private @Nullable String errorMessage;

  QuorumLoss(NodeSettings config) {
    this.config = config;
    this.detectionTicks = (long) DETECTION_ELECTION_TIMEOUTS * config.raft().electionTicks();
  }

  /**
   * Records that a peer has sent a rejoin handshake. The handshake alone does not prove that the
   * peer is waiting to rejoin, because a peer that has already rejoined repeats the handshake until
   * all nodes have responded.
   */
  void rejoinHandshake(NodeId from) {
    rejoinHandshake.put(from, ticks);
  }

  /**
   * Records a vote request or an AppendEntries request, and ignores all other messages. Only a peer
   * that is allowed to vote sends these two requests, so their sender is not waiting to rejoin.
   */
  void onMessage(NodeId from, Message message) {
    if (!rejoinHandshake.isEmpty()
        && (message instanceof Message.VoteRequest || message instanceof Message.AppendRequest)) {
      lastActive.put(from, ticks);
    }
  }

  /**
   * Advances time by one tick and checks whether the quorum is lost.
   *
   * @param configuration the latest configuration that this node knows
   * @param selfRejoining whether this node is itself waiting to rejoin
   * @param leaderKnown whether this node knows of a leader, which proves that a quorum exists
   */
  void tick(Configuration configuration, boolean selfRejoining, boolean leaderKnown) {
    ticks++;
    rejoinHandshake.values().removeIf(last -> ticks - last > detectionTicks);
    if (rejoinHandshake.isEmpty()) {
      lastActive.clear();
    }
    Predicate<NodeId> isWaiting =
        node ->
            node.equals(config.self())
                ? selfRejoining
                : rejoinHandshake.containsKey(node) && isInactive(node);
    Set<NodeId> voters = configuration.voters();
    if (!leaderKnown && configuration.joint() && hasMajority(voters, isWaiting)) {
      voters = configuration.outgoing(); // an election needs both majorities
    }
    if (leaderKnown || hasMajority(voters, isWaiting)) {
      lastHealthyTick = ticks;
      errorMessage = null;
    } else if ((ticks - lastHealthyTick) % (REPEAT_INTERVAL_FACTOR * detectionTicks)
        == detectionTicks) {
      errorMessage =
          formatError(voters.stream().filter(isWaiting).count(), voters.size(), selfRejoining);
      config.logger().error("{}", errorMessage);
    }
  }

  private static boolean hasMajority(Set<NodeId> voters, Predicate<NodeId> isWaiting) {
    return voters.size() - voters.stream().filter(isWaiting).count() > voters.size() / 2;
  }

  private boolean isInactive(NodeId peer) {
    return ticks - lastActive.getOrDefault(peer, Long.MIN_VALUE / 2) > detectionTicks;
  }

  private String formatError(long waiting, int voters, boolean selfRejoining) {
    String outdated =
        selfRejoining
            ? " This node may not know the latest members: if voters were added, start them and"
                + " check that they can reach this node."
            : "";
    return String.format(
        Locale.ROOT,
        "%d of the %d voters of group %d have lost or discarded their data and are waiting to"
            + " rejoin. Rejoining requires a leader, and the remaining voters are too few to elect"
            + " one.%s If the group has never stored any data, stop all nodes, move the group's"
            + " files out of the data directory on each node, and start the nodes without"
            + " --initial-cluster-state rejoin (RaftNodeConfig.withRejoin in Java). If the group"
            + " has stored data, stop all nodes and run 'trimaran server --recover'"
            + " (RaftGroups.recover in Java) on a node that still has the data, or restore a backup"
            + " into a new directory. A node that discarded damaged files keeps them in the"
            + " directory damaged/ of the group and does not delete them",
        waiting,
        voters,
        config.group(),
        outdated);
  }

  /**
   * Returns an error message with recovery instructions if the quorum is lost, or null if it is
   * not.
   */
  @Nullable String errorMessage() {
    return errorMessage;
  }
}
