package dev.trimaran.cli.ring;

import dev.trimaran.cli.cache.CacheOptions;
import dev.trimaran.cli.cache.RingHealth;
import dev.trimaran.cli.output.Output;
import dev.trimaran.cli.output.ProgressLine;
import dev.trimaran.client.cache.RingReply;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.retry.Retry;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Waits while the cache cluster (the ring) moves data between its nodes. This class polls the
 * cluster and times out only if the move stops making progress.
 *
 * <p>Data moves in units of shards. The cluster maintains a plan that specifies which nodes should
 * eventually store each shard.
 */
final class DataMoveMonitor {

  private static final long POLL_MILLIS = 200;
  private static final Duration STALL_TIMEOUT = Duration.ofSeconds(60);

  private final CacheOptions connection;
  private final Output printer;
  private final String name;
  private RingState last;

  DataMoveMonitor(CacheOptions connection, Output printer, RingState before, String name) {
    this.connection = connection;
    this.printer = printer;
    this.name = name;
    this.last = before;
    // The node that the CLI is connected to may exit, so let the CLI fall back to the others.
    connection.fallBackTo(before.nodes().stream().map(node -> node.text("plain")).toList());
  }

  /** Returns the most recently fetched state of the ring. */
  RingState last() {
    return last;
  }

  /**
   * Waits until a newly started node has joined the ring. The ring records an incarnation number
   * for each node, which increases each time the node starts.
   *
   * @param livenessCheck a check that throws if the node's process has exited
   * @param previousIncarnation the node's incarnation number before this start, or 0 if the node is
   *     new
   */
  void awaitJoin(Runnable livenessCheck, long previousIncarnation) throws InterruptedException {
    await(
        livenessCheck,
        ring ->
            ring.node(name).filter(node -> node.number("run") > previousIncarnation).isPresent());
  }

  /** Waits until the node stores all shards that the plan assigns to it. */
  RingState awaitShare() throws InterruptedException {
    await(
        () -> {},
        ring ->
            ring.node(name).filter(DataMoveMonitor::hasItsShare).isPresent() && isSettled(ring));
    return last;
  }

  void awaitSharded() throws InterruptedException {
    await(() -> {}, ring -> ring.shards().size() > 1);
  }

  /** Waits until the shards are spread over all nodes. */
  RingState awaitBalance() throws InterruptedException {
    await(() -> {}, this::isSettled);
    return last;
  }

  /** Waits until every shard has as many in-sync replicas as the factor and the nodes allow. */
  void awaitFactor(int factor) throws InterruptedException {
    await(
        () -> {},
        ring ->
            ring.health().replicationFactor() == factor
                && (ring.health().degraded() == 0 || plannedNodes(ring) < factor)
                && isSettled(ring));
  }

  /** Waits until every node has reported the settings and the memory on which a change depends. */
  void awaitReports() throws InterruptedException {
    Retry.Attempts attempts =
        Retry.every(Duration.ofMillis(POLL_MILLIS)).within(STALL_TIMEOUT).start();
    try (var line = new ProgressLine(printer)) {
      for (String silent = unreported(); !silent.isEmpty(); silent = unreported()) {
        line.status("waiting for " + silent + " to start ...");
        if (!attempts.pause()) {
          throw TrimaranException.wrongState(
              "NODES_NOT_STARTED",
              "the cluster is unchanged, because these nodes have not reported"
                  + " their settings and memory: "
                  + silent,
              "start them, or remove them with trimaran ring remove --lost");
        }
        last = RingState.fetch(connection);
      }
    }
  }

  private String unreported() {
    return last.nodes().stream()
        .filter(node -> !node.text("state").equals("lost"))
        .filter(node ->
            node.number("min_copies") == 0
                || (RingState.isAlive(node) && node.number("max_bytes") == 0))
        .map(node -> node.text("name"))
        .collect(Collectors.joining(", "));
  }

  private static boolean hasItsShare(RingReply node) {
    return node.text("state").equals("active")
        && node.number("in_sets_of") >= node.number("planned");
  }

  /**
   * Waits until the node holds no data.
   *
   * @param isExitPending returns true while the node's process is expected to exit but is still
   *     running
   */
  void awaitEmpty(BooleanSupplier isExitPending) throws InterruptedException {
    await(
        () -> {},
        ring ->
            ring.node(name).map(DataMoveMonitor::isEmptyVoter).orElse(true)
                && isSettled(ring)
                && !isExitPending.getAsBoolean());
  }

  /**
   * Returns whether the node is a voter that holds no data. A voter is a member of the ring's Raft
   * group. It remains listed in the ring for as long as it is a member, so its removal from the
   * ring is complete once it is empty.
   */
  private static boolean isEmptyVoter(RingReply node) {
    return node.number("voter") == 1 && node.number("in_sets_of") + node.number("planned") == 0;
  }

  /**
   * Returns whether the plan takes all current nodes into account and the data has moved
   * accordingly. If a node that should store data is down, pending moves are ignored, because they
   * cannot finish until that node returns.
   */
  private boolean isSettled(RingState ring) {
    boolean isAnyNodeDown =
        ring.nodes().stream()
            .anyMatch(node -> node.number("planned") > 0 && !RingState.isAlive(node));
    return (isAnyNodeDown || ring.health().moving() == 0)
        && connection.connect().ring(List.of("PLAN")).parts("nodes").stream()
            .allMatch(node -> node.number("would_hold") == planned(ring, node.text("name")));
  }

  private static long plannedNodes(RingState ring) {
    return ring.nodes().stream().filter(node -> node.number("planned") > 0).count();
  }

  private static long planned(RingState ring, String node) {
    return ring.node(node).map(known -> known.number("planned")).orElse(0L);
  }

  private void await(Runnable check, Predicate<RingState> isDone) throws InterruptedException {
    Retry untilStalled = Retry.every(Duration.ofMillis(POLL_MILLIS)).within(STALL_TIMEOUT);
    Retry.Attempts attempts = untilStalled.start();
    try (var line = new ProgressLine(printer)) {
      while (true) {
        check.run();
        List<Long> before = progress();
        String reason;
        try {
          last = RingState.fetch(connection);
          if (isDone.test(last)) {
            return;
          }
          RingHealth health = last.health();
          line.status(health.moving() + " of " + health.shards() + " shards are still moving ...");
          reason = health.line();
        } catch (TrimaranException e) {
          reason = e.message();
        }
        if (!progress().equals(before)) {
          attempts = untilStalled.start();
        }
        if (!attempts.pause()) {
          throw stalled(reason);
        }
      }
    }
  }

  /**
   * Returns two counters that change while a move makes progress. The first is the version of the
   * ownership table (the assignment of shards to nodes), which changes after each shard has moved.
   * The second is the total key count, which changes while a shard is moving.
   */
  private List<Long> progress() {
    return List.of(
        last.reply().number("version"),
        last.nodes().stream().mapToLong(node -> node.number("held_keys")).sum());
  }

  private TrimaranException stalled(String reason) {
    return TrimaranException.outcomeUnknown(
        "INDEFINITE",
        "the move for "
            + name
            + " has made no progress for "
            + STALL_TIMEOUT.toSeconds()
            + " s ("
            + reason
            + ")",
        "the move resumes automatically; check trimaran ring show, and restart any dead nodes");
  }
}
