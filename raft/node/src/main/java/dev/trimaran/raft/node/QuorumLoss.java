package dev.trimaran.raft.node;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Message;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Detects that a group can never elect a leader again by itself: so many voters wait to rejoin that
 * the others are no majority, and a voter needs a leader to rejoin. Runs on the driver's loop.
 */
final class QuorumLoss {

  /**
   * In election timeouts. A voter that takes part stands for election sooner, and its peers hear of
   * that.
   */
  private static final int PATIENCE = 10;

  /** The log line is repeated after this many times the patience. */
  private static final int REMINDER = 6;

  private final RaftNodeConfig config;
  private final long patience;

  /**
   * When peers last greeted as voters that rejoin, and when they last sent what only a member
   * sends.
   */
  private final Map<NodeId, Long> greeted = new HashMap<>();

  private final Map<NodeId, Long> spoke = new HashMap<>();
  private long ticks;
  private long since;
  private @Nullable String why;

  QuorumLoss(RaftNodeConfig config) {
    this.config = config;
    this.patience = (long) PATIENCE * config.raft().electionTicks();
  }

  /** A peer greets as one that rejoins. It may take part already. */
  void greeted(NodeId from) {
    greeted.put(from, ticks);
  }

  /** Notes a message that only a member sends. */
  void heard(NodeId from, Message message) {
    if (!greeted.isEmpty()
        && (message instanceof Message.VoteRequest || message instanceof Message.AppendRequest)) {
      spoke.put(from, ticks);
    }
  }

  /**
   * Counts a tick.
   *
   * @param rejoins whether this node itself waits to rejoin
   */
  void tick(boolean rejoins, boolean leaderKnown) {
    ticks++;
    greeted.values().removeIf(last -> ticks - last > patience);
    if (greeted.isEmpty()) {
      spoke.clear();
    }
    long waiting = greeted.keySet().stream().filter(this::isSilent).count() + (rejoins ? 1 : 0);
    int voters = config.voters().size();
    if (leaderKnown || voters - waiting > voters / 2) {
      since = ticks;
      why = null;
    } else if ((ticks - since) % (REMINDER * patience) == patience) {
      why = text(waiting, voters);
      config.logger().error("{}", why);
    }
  }

  private boolean isSilent(NodeId peer) {
    return ticks - spoke.getOrDefault(peer, Long.MIN_VALUE / 2) > patience;
  }

  private String text(long waiting, int voters) {
    return String.format(
        Locale.ROOT,
        "%d of the %d voters of group %d have lost their data directories and are waiting to"
            + " rejoin. Rejoining requires a leader, and the remaining voters are too few to elect"
            + " one. If the group never had data, stop all nodes, move the group's directory away"
            + " on each node, and start them without the option to rejoin. Otherwise, keep the"
            + " existing directories and restore a backup into new ones",
        waiting,
        voters,
        config.group());
  }

  /** Why the group cannot serve requests, and what to do; null when it can. */
  @Nullable String why() {
    return why;
  }
}
