package dev.trimaran.chaos.process.run;

import dev.trimaran.chaos.process.cluster.CacheProbe;
import dev.trimaran.chaos.process.cluster.ClusterUnderTest;
import dev.trimaran.chaos.process.cluster.Connector;
import dev.trimaran.chaos.process.cluster.FaultKind;
import dev.trimaran.chaos.process.cluster.Node;
import dev.trimaran.chaos.process.cluster.UnavailableException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.BinaryOperator;
import java.util.function.Function;

/**
 * Injects faults into a cluster under load, and measures their effect on the workloads. Each fault
 * ends with the recovery of the cluster and of all workloads.
 *
 * <p>Methods throw {@link UnavailableException} if a node exits unexpectedly or if the recovery
 * exceeds the cluster's timeout.
 */
public final class Nemesis {

  private static final int STORM_GAP_MILLIS = 1_500;
  private static final int STORM_DOWNTIME_MILLIS = 300;
  private static final Duration READ_BEFORE_HEALING = Duration.ofSeconds(1);

  private final ClusterUnderTest cluster;
  private final List<Workload> workloads;
  private final SplittableRandom random;
  private final Map<FaultKind, Integer> faults = new EnumMap<>(FaultKind.class);
  private final Map<String, Duration> longestPauses = new LinkedHashMap<>();
  private final List<String> violations = new ArrayList<>();
  private List<Node> announced;

  Nemesis(ClusterUnderTest cluster, List<Workload> workloads, long seed) {
    this.cluster = cluster;
    this.workloads = workloads;
    this.random = new SplittableRandom(seed);
    this.announced = cluster.serving();
  }

  /** Returns a choice that depends only on the seed and on the number of earlier choices. */
  public <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  /** Injects a fault, heals it, and waits for the recovery. */
  public Impact inject(FaultKind fault, Node node, Downtime downtime)
      throws IOException, InterruptedException {
    cluster.requireRunning();
    cluster.awaitRedundancy();
    faults.merge(fault, 1, Integer::sum);
    long signalled = System.nanoTime();
    cluster.inject(fault, node);
    startOutage(signalled);
    Optional<String> blocked = cluster.toleratesFailure() ? blockedWorkload() : Optional.empty();
    boolean failsOver = cluster.toleratesFailure() && blocked.isEmpty();
    if (failsOver) {
      takePauses();
    }
    long end =
        Math.max(
            signalled + downtime.minimum().toNanos(),
            System.nanoTime() + downtime.afterFailover().toNanos());
    healAt(end, fault, node);
    if (!failsOver) {
      awaitWrites();
      takePauses();
    }
    Map<String, Duration> stalls = awaitRecovery();
    // The cluster has recovered in time once the fault was healed, so the machine is not too slow.
    String cause =
        ", until the fault of one node (%s, %s) was healed".formatted(node, fault.title());
    blocked.ifPresent(outage -> violations.add(outage + cause));
    return new Impact(longest(meter -> meter.outages().getLast()), stalls);
  }

  /**
   * Heals a fault at the given time. A node that was paused or partitioned may still believe that
   * it is the leader, so it receives reads just before and just after that time.
   */
  private void healAt(long nanos, FaultKind fault, Node node)
      throws IOException, InterruptedException {
    boolean mayBeStale = fault == FaultKind.PAUSE || fault == FaultKind.CUT;
    List<Workload> readers = mayBeStale ? workloads : List.of();
    sleepUntil(nanos - READ_BEFORE_HEALING.toNanos());
    List<CompletableFuture<Void>> before = readers.stream().map(at -> at.readFrom(node)).toList();
    sleepUntil(nanos);
    cluster.heal(fault, node);
    List<CompletableFuture<Void>> after = readers.stream().map(at -> at.readFrom(node)).toList();
    before.forEach(CompletableFuture::join);
    after.forEach(CompletableFuture::join);
  }

  /**
   * Kills random nodes in quick succession, and waits for the recovery. At times a majority is
   * down, and some nodes are killed while they are still starting.
   */
  public void killStorm() throws IOException, InterruptedException {
    cluster.requireRunning();
    List<Node> nodes = cluster.members();
    for (int kills = nodes.size() + random.nextInt(nodes.size() + 1); kills > 0; kills--) {
      Node victim = pick(nodes);
      if (victim.process().isAlive()) {
        faults.merge(FaultKind.KILL, 1, Integer::sum);
        kill(List.of(victim));
      }
      Thread.sleep(random.nextInt(STORM_DOWNTIME_MILLIS));
      if (random.nextBoolean()) {
        cluster.restart(victim);
      }
      Thread.sleep(random.nextInt(STORM_GAP_MILLIS));
    }
    for (Node node : nodes) {
      if (!node.process().isAlive()) {
        cluster.restart(node);
      }
    }
    awaitRecovery();
  }

  /**
   * Kills all nodes at the same time, restarts them, and waits for the recovery. This crash counts
   * neither as a fault nor as a pause.
   *
   * @param wipe whether to delete all data, so that the nodes found a new cluster
   */
  public Impact crashAll(boolean wipe) throws IOException, InterruptedException {
    cluster.requireRunning();
    takePauses();
    kill(cluster.members());
    for (Node node : cluster.members()) {
      if (wipe) {
        cluster.wipe(node.process());
      }
      cluster.restart(node);
    }
    return awaitRestart();
  }

  /**
   * Like {@link #crashAll}, but one node's disk is full before the crash, and another node restarts
   * late. If the first node has confirmed writes that it could not store, the cluster may take its
   * data for complete and discard the only replica that has those writes.
   *
   * @param duration how long the disk is full, and how long the others run without the late node
   */
  public Impact crashAllWithFullDisk(Node full, Node late, Duration duration)
      throws IOException, InterruptedException {
    faults.merge(FaultKind.FULL_DISK, 1, Integer::sum);
    cluster.inject(FaultKind.FULL_DISK, full);
    Thread.sleep(duration);
    cluster.requireRunning();
    takePauses();
    kill(cluster.members());
    List<Node> early = cluster.members().stream().filter(node -> node != late).toList();
    for (Node node : early) {
      cluster.restart(node);
    }
    cluster.await(
        "the cache has a controller", () -> early.stream().anyMatch(CacheProbe::isController));
    Thread.sleep(duration);
    cluster.restart(late);
    return awaitRestart();
  }

  private Impact awaitRestart() throws IOException, InterruptedException {
    cluster.awaitSettled();
    awaitWrites();
    discardPauses();
    return new Impact(longest(meter -> meter.outages().getLast()), Map.of());
  }

  /**
   * Shuts each member down gracefully and starts it again, waiting for the recovery in between. A
   * planned restart does not count as a fault.
   *
   * @return each workload's longest pause
   */
  public Map<String, Duration> restartInTurn() throws IOException, InterruptedException {
    for (Node node : cluster.members()) {
      cluster.stop(node);
      cluster.restart(node);
      cluster.awaitSettled();
    }
    return awaitRecovery();
  }

  /** Makes the probes and all clients connect again, with another connector. */
  public void useConnector(Connector connector) {
    cluster.useConnector(connector);
    workloads.forEach(Workload::connectorChanged);
  }

  private void kill(List<Node> victims) throws IOException {
    long signalled = System.nanoTime();
    cluster.kill(victims);
    startOutage(signalled);
  }

  private void startOutage(long signalled) {
    long effective = System.nanoTime();
    workloads.forEach(
        at -> at.meters().forEach(meter -> meter.faultInjected(signalled, effective)));
  }

  /**
   * Waits until all membership changes are complete and all workloads are available.
   *
   * @return each workload's longest pause since the previous measurement
   */
  public Map<String, Duration> awaitRecovery() throws IOException, InterruptedException {
    cluster.awaitSettled();
    if (!announced.equals(cluster.serving())) {
      announced = cluster.serving();
      workloads.forEach(Workload::membersChanged);
    }
    awaitWrites();
    return takePauses();
  }

  /** Waits until every meter has seen the acknowledgment of a write that starts after this call. */
  void awaitWrites() throws InterruptedException {
    Optional<String> blocked = blockedWorkload();
    if (blocked.isPresent()) {
      throw new UnavailableException(blocked.get());
    }
  }

  /** Waits like {@link #awaitWrites}, and describes the first workload that timed out. */
  private Optional<String> blockedWorkload() throws InterruptedException {
    long now = System.nanoTime();
    Duration timeout = cluster.spec().timeout();
    for (Workload workload : workloads) {
      for (OutageMeter meter : workload.meters()) {
        if (!meter.awaitWriteAfter(now, timeout)) {
          return Optional.of(
              workload.name() + ": no write was acknowledged for " + timeout.toSeconds() + " s");
        }
      }
    }
    return Optional.empty();
  }

  private Map<String, Duration> takePauses() {
    Map<String, Duration> pauses = longest(OutageMeter::getAndResetLongestPause);
    pauses.forEach((name, pause) ->
        longestPauses.merge(name, pause, BinaryOperator.maxBy(Comparator.naturalOrder())));
    return pauses;
  }

  void discardPauses() {
    longest(OutageMeter::getAndResetLongestPause);
  }

  /** Returns, for each workload, the maximum of a measurement over the workload's meters. */
  private Map<String, Duration> longest(Function<OutageMeter, Duration> measurement) {
    Map<String, Duration> longest = new LinkedHashMap<>();
    for (Workload workload : workloads) {
      workload.meters().stream()
          .map(measurement)
          .max(Comparator.naturalOrder())
          .ifPresent(max -> longest.put(workload.name(), max));
    }
    return longest;
  }

  /** Describes the faults that the cluster should have tolerated, but that blocked its writes. */
  List<String> violations() {
    return List.copyOf(violations);
  }

  Map<FaultKind, Integer> faults() {
    return new EnumMap<>(faults);
  }

  Map<String, Duration> longestPauses() {
    takePauses();
    return new LinkedHashMap<>(longestPauses);
  }

  static void sleepUntil(long nanos) throws InterruptedException {
    Thread.sleep(Duration.ofNanos(Math.max(0, nanos - System.nanoTime())));
  }
}
