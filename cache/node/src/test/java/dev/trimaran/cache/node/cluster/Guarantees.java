package dev.trimaran.cache.node.cluster;

import dev.trimaran.cache.node.cluster.RecoverySequence.Fault;
import dev.trimaran.cache.node.cluster.RecoverySequence.SecondFault;
import dev.trimaran.cache.node.cluster.RecoverySequence.Storage;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * The promises of docs/cache/guarantees.md for a shard whose replicas have failed, as functions of
 * what an operator could observe. Nothing here depends on the controller's own state.
 */
final class Guarantees {

  /** The page assumes one second. All waits are multiples, so a shorter timeout saves ticks. */
  static final int TIMEOUT_MS = 200;

  static final int SHORT_WAIT_MS = 5 * TIMEOUT_MS;
  static final int LONG_WAIT_MS = 60 * TIMEOUT_MS;

  /** The failure timeout, an election in the table's group, and some ticks and round trips. */
  static final int FAILOVER_MS = 3 * TIMEOUT_MS;

  enum Presence {
    RUNNING,
    LOADING,
    /** Running, but without its damaged files. */
    DAMAGED,
    PAUSED,
    DOWN
  }

  /**
   * One node.
   *
   * @param forMs for how long the node has had this presence
   * @param isMember whether the in-sync replica set names the node
   * @param mayServe whether it names the node's latest incarnation that the cluster has seen
   * @param keptData whether the node has a complete replica that lost nothing in a restart
   */
  record Node(
      String name,
      Presence presence,
      long forMs,
      boolean isMember,
      boolean mayServe,
      boolean keptData) {}

  /**
   * The cluster at one moment. A majority of its voters is running.
   *
   * @param halfBackMs how long ago half of the in-sync replicas were first present with complete
   *     replicas, or a negative number
   */
  record Situation(List<Node> nodes, boolean persists, long halfBackMs) {

    private long count(Predicate<Node> condition) {
      return nodes.stream().filter(condition).count();
    }

    /** Such nodes could be serving on the other side of a network partition. */
    private boolean isMajorityOfSetUnreachable() {
      return 2 * count(node -> node.mayServe() && node.presence() != Presence.RUNNING)
          > count(Node::isMember);
    }
  }

  private Guarantees() {}

  /**
   * Returns whether a write must survive, no matter when the nodes return. It "survives unless a
   * majority of the set fails at the same time", and with an fsync "a power failure of all nodes".
   *
   * @param setSize the number of in-sync replicas when the write was acknowledged
   */
  static boolean mustSurvive(RecoverySequence sequence, int setSize) {
    long damaged = sequence.failures().stream().filter(f -> f.fault().damagesFiles()).count();
    boolean isSingleFailure =
        sequence.failures().size() == 1 && sequence.secondFault() == SecondFault.NONE;
    if (isSingleFailure && setSize > 1) {
      return true;
    }
    // To a node these faults look like a crash, so it counts as restarted with its data.
    boolean isDamageHidden =
        sequence.has(Fault.DAMAGED_LOG_END) || sequence.has(Fault.OLD_DIRECTORY);
    return sequence.setup().storage() == Storage.ALWAYS
        && damaged <= setSize / 2
        && !isDamageHidden;
  }

  /**
   * Returns whether the shard may reopen without a write that {@code holder} still has.
   *
   * <p>"The cluster stops waiting automatically only for nodes without persistence, or if at least
   * half of the in-sync replicas are back with their data." Persistence must not shorten the wait
   * for a node that may have the write in its memory.
   */
  static boolean mayReopenWithout(Node holder, Situation now) {
    boolean mayStopWaiting =
        !now.isMajorityOfSetUnreachable() && (!now.persists() || now.halfBackMs() >= SHORT_WAIT_MS);
    return switch (holder.presence()) {
      case RUNNING, LOADING, DAMAGED -> false;
      case PAUSED -> mayStopWaiting && holder.forMs() >= LONG_WAIT_MS;
      case DOWN -> mayStopWaiting;
    };
  }

  /**
   * Returns the maximum time until the shard serves requests, assuming no further faults. The
   * result is empty if the shard may stay unavailable.
   */
  static OptionalLong reopensWithinMs(Situation now) {
    if (now.isMajorityOfSetUnreachable()) {
      return OptionalLong.empty();
    }
    long members = now.count(Node::isMember);
    Predicate<Node> isRunning = node -> node.presence() == Presence.RUNNING;
    if (2 * now.count(isRunning.and(Node::mayServe)) >= members) {
      return OptionalLong.of(FAILOVER_MS); // "What happens in a failover"
    }
    if (now.count(isRunning) == now.nodes().size()) {
      return OptionalLong.of(FAILOVER_MS); // "until the nodes that may have newer data return"
    }
    boolean isHalfBack =
        2 * now.count(isRunning.and(Node::isMember).and(Node::keptData)) >= members;
    if (now.count(node -> node.presence() == Presence.LOADING) > 0
        || (now.persists() && !isHalfBack)) {
      return OptionalLong.empty();
    }
    boolean isAnySilent = now.count(node -> node.presence() == Presence.PAUSED) > 0;
    return OptionalLong.of(FAILOVER_MS + (isAnySilent ? LONG_WAIT_MS : SHORT_WAIT_MS));
  }
}
