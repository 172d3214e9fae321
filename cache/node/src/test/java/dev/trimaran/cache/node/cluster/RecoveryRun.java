package dev.trimaran.cache.node.cluster;

import static dev.trimaran.cache.node.cluster.Guarantees.TIMEOUT_MS;
import static dev.trimaran.cache.node.cluster.RecoveryObserver.KEY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.cluster.table.ClusterBug;
import dev.trimaran.cache.cluster.table.ClusterRules;
import dev.trimaran.cache.cluster.table.Member;
import dev.trimaran.cache.cluster.table.Row;
import dev.trimaran.cache.node.cluster.RecoverySequence.Failure;
import dev.trimaran.cache.node.cluster.RecoverySequence.Fault;
import dev.trimaran.cache.node.cluster.RecoverySequence.Move;
import dev.trimaran.cache.node.cluster.RecoverySequence.SecondFault;
import dev.trimaran.cache.node.cluster.RecoverySequence.Setup;
import dev.trimaran.cache.node.cluster.RecoverySequence.Storage;
import dev.trimaran.simulation.DiskFaults;
import dev.trimaran.simulation.Simulation;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** Plays one {@link RecoverySequence} on simulated nodes, and throws if it breaks a guarantee. */
final class RecoveryRun {

  /** How a sequence may end. */
  enum Outcome {
    KEPT,
    /** No node has the write, or the guarantees allow the cluster to stop waiting for it. */
    LOST,
    /** An operator has discarded damaged files or a node, and the best remaining replica serves. */
    REMEDIED
  }

  /** A key that every replica has saved, and that is not written again. */
  private static final String SAVED_KEY = "saved";

  private static final int STEP_MS = TIMEOUT_MS / 5;
  private static final int SECOND_FAULT_AFTER_MS = 2 * TIMEOUT_MS;
  private static final int EARLY_MS = 3 * TIMEOUT_MS;
  private static final int LATE_MS = Guarantees.LONG_WAIT_MS + 5 * TIMEOUT_MS;

  private final RecoverySequence sequence;
  private final Simulation simulation = new Simulation(1);
  private final SimulatedCluster cluster;
  private final List<String> replicas;
  private final Map<String, Map<String, byte[]>> filesBeforeWrite = new HashMap<>();
  private final RecoveryObserver observer;
  private final boolean mustSurvive;

  /** The failed nodes, in the order of their return. */
  private final SequencedSet<String> away = new LinkedHashSet<>();

  private boolean isSecondFaultPending;

  private RecoveryRun(RecoverySequence sequence, Set<ClusterBug> bugs) {
    this.sequence = sequence;
    Setup setup = sequence.setup();
    var rules = new ClusterRules(setup.minCopies(), TIMEOUT_MS, 64L << 20, 64L << 20, bugs);
    var shape = new SimulatedCluster.Shape(1, setup.copies(), false, 0, rules);
    int spares = setup.move() == Move.ALL ? setup.copies() : 1;
    int nodes = Math.max(SimulatedCluster.VOTERS, setup.copies() + spares);
    cluster =
        new SimulatedCluster(simulation, shape.with(setup.storage().durability), nodes, nodes);
    // With a controller at all times, every wait starts as early as it can.
    cluster.table.survivesWithOneVoter();
    cluster.expectsDamage = true;
    saveOlderData();
    move();
    replicas = inSync();
    write();
    observer = new RecoveryObserver(cluster);
    mustSurvive = Guarantees.mustSurvive(sequence, cluster.row(KEY).inSync().size());
  }

  static Outcome play(RecoverySequence sequence, Set<ClusterBug> bugs) {
    RecoveryRun run = new RecoveryRun(sequence, bugs);
    try {
      run.fail();
      if (sequence.secondFault() == SecondFault.LAST_IS_DECLARED_LOST) {
        return run.declareLastLost();
      }
      run.recover();
      return run.judge();
    } finally {
      List.copyOf(run.cluster.running.keySet()).forEach(run.cluster::kill);
    }
  }

  /** Returns the in-sync replicas, with the primary first. */
  private List<String> inSync() {
    Row row = cluster.row(KEY);
    return row.inSync().stream()
        .sorted(Comparator.comparing(member -> !member.equals(row.primary())))
        .map(Member::node)
        .toList();
  }

  private String ask(String node, String request) {
    return cluster.ask(cluster.connect(node), request);
  }

  private void saveOlderData() {
    assertThat(ask("n1", "MSET " + KEY + " old " + SAVED_KEY + " old")).isEqualTo("OK");
    if (cluster.shape.persists()) {
      simulation.run(Duration.ofMillis(STEP_MS)); // The third replica may acknowledge later.
      cluster.running.keySet().forEach(cluster::save);
    }
  }

  private void move() {
    List<String> old = inSync();
    switch (sequence.setup().move()) {
      case NONE -> {}
      case UNFINISHED -> {
        assertThat(ask("n1", "RING REMOVE " + old.getFirst())).isEqualTo("OK");
        cluster.await(
            "another node has the shard",
            () ->
                cluster.running.keySet().stream()
                    .anyMatch(name -> !old.contains(name) && hasShard(name)));
      }
      case PRIMARY -> remove(old.getFirst());
      case ALL -> old.forEach(this::remove);
    }
  }

  private void remove(String name) {
    assertThat(ask(name, "RING REMOVE " + name)).isEqualTo("OK");
    cluster.await(name + " drops the shard", () -> !hasShard(name));
    cluster.stop(name);
    cluster.start(name, 0);
    cluster.settle();
  }

  private boolean hasShard(String name) {
    return cluster.cache(name).node.replicaStore().of(0).isComplete();
  }

  private void write() {
    Setup setup = sequence.setup();
    SimulatedClient client = cluster.connect(replicas.getFirst());
    replicas.forEach(name -> filesBeforeWrite.put(name, cluster.disk(name).copy()));
    if (setup.hasLag()) {
      cluster.table.away.add(replicas.getLast());
      simulation.network().isolate(SimulatedCluster.id(replicas.getLast()));
    }
    // With two replicas, the set must change first, and the write may be rejected in between.
    for (int tries = 1; !cluster.ask(client, "SET " + KEY + " new").equals("OK"); tries++) {
      assertThat(tries).as("attempts to write").isLessThan(20);
      simulation.run(Duration.ofMillis(STEP_MS));
    }
    if (setup.storage() == Storage.NEWER_SNAPSHOT) {
      cluster.save(replicas.getFirst());
    }
    cluster.log.clear();
  }

  private void fail() {
    cluster.table.away.clear();
    for (Failure failure : sequence.failures()) {
      String name = replicas.get(failure.replica());
      if (failure.fault() == Fault.STOP) {
        simulation.network().heal();
      }
      inject(name, failure.fault());
      if (failure.fault() == Fault.POWER_LOSS && sequence.setup().storage() == Storage.EVERYSEC) {
        // The simulated disk would keep the unsynced write by chance.
        cluster.disk(name).restore(filesBeforeWrite.getOrDefault(name, Map.of()));
      }
    }
    simulation.network().heal();
    isSecondFaultPending = sequence.secondFault() != SecondFault.NONE;
    int epoch = cluster.row(KEY).epoch();
    if (sequence.secondFault() == SecondFault.NEW_PRIMARY_CRASHES) {
      simulation.afterEveryEvent(() -> {
        Row row = cluster.table.now.row(0);
        if (isSecondFaultPending && row.epoch() > epoch) {
          isSecondFaultPending = false;
          simulation.at(Duration.ZERO, () -> inject(row.primary().node(), Fault.POWER_LOSS));
        }
      });
    }
  }

  private void inject(String name, Fault fault) {
    if (!away.add(name)) {
      return;
    }
    observer.observe();
    switch (fault) {
      case KILL -> cluster.kill(name);
      case POWER_LOSS -> cluster.powerLoss(name);
      case PAUSE -> {
        cluster.pause(name);
        observer.paused(name, true);
      }
      case STOP -> {
        cluster.cache(name).stop();
        cluster.await(
            name + " exits",
            () -> {
              observer.observe();
              return !cluster.running.containsKey(name);
            });
      }
      case DAMAGE, DAMAGED_LOG, DAMAGED_LOG_END, OLD_DIRECTORY -> {
        cluster.kill(name);
        damage(name, fault);
        observer.damaged(name);
      }
    }
    observer.observe();
  }

  private void damage(String name, Fault fault) {
    DiskFaults disk = cluster.disk(name);
    if (fault == Fault.OLD_DIRECTORY) {
      disk.restore(filesBeforeWrite.getOrDefault(name, Map.of()));
      return;
    }
    String suffix = fault == Fault.DAMAGE ? ".snapshot" : ".log";
    String path = disk.paths().stream().filter(each -> each.endsWith(suffix)).toList().getLast();
    long offset =
        switch (fault) {
          case DAMAGED_LOG -> 0;
          case DAMAGED_LOG_END -> disk.size(path) - 1;
          default -> disk.size(path) / 2;
        };
    disk.flipBit(path, offset, 0);
  }

  private void recover() {
    if (isSecondFaultPending && sequence.secondFault() != SecondFault.NEW_PRIMARY_CRASHES) {
      run(STEP_MS, () -> false);
      String first = away.removeFirst();
      bringBack(first);
      run(SECOND_FAULT_AFTER_MS, () -> false);
      switch (sequence.secondFault()) {
        case FIRST_TO_RETURN_RESTARTS -> {
          inject(first, Fault.STOP);
          away.remove(first);
          bringBack(first);
        }
        case FIRST_TO_RETURN_PAUSES -> inject(first, Fault.PAUSE);
        default -> inject(first, Fault.POWER_LOSS);
      }
    } else {
      bringBackAllBut(1);
    }
    do {
      run(sequence.isLate() ? LATE_MS : EARLY_MS, this::isRecovered);
      bringBackAllBut(0);
      run(2 * Guarantees.SHORT_WAIT_MS, () -> !away.isEmpty() || observer.isStable());
    } while (!away.isEmpty());
  }

  private void bringBackAllBut(int count) {
    for (int left = away.size() - count; left > 0; left--) {
      run(STEP_MS, () -> false);
      run(bringBack(away.removeFirst()), () -> false);
    }
  }

  /** Once the shard is fully replicated again, a longer absence would change nothing. */
  private boolean isRecovered() {
    return observer.isStable()
        && cluster.row(KEY).inSync().stream().noneMatch(member -> away.contains(member.node()));
  }

  /** Returns how long the node will be loading. */
  private int bringBack(String name) {
    if (cluster.running.containsKey(name)) {
      cluster.resume(name);
      observer.paused(name, false);
      return 0;
    }
    cluster.start(name, sequence.loadMs());
    observer.observe();
    return sequence.loadMs();
  }

  private void run(long maxMs, BooleanSupplier isDone) {
    for (long ms = 0; ms < maxMs && (ms == 0 || !isDone.getAsBoolean()); ms += STEP_MS) {
      simulation.run(Duration.ofMillis(STEP_MS));
      observer.checkAvailability();
    }
  }

  private Outcome judge() {
    isSecondFaultPending = false;
    if (observer.needsOperator()) {
      return remedy(() -> {});
    }
    run(RecoverySequence.SLOW_LOAD_MS, observer::areAllLoaded);
    String primary = cluster.row(KEY).primary().node();
    String value = ask(primary, "GET " + KEY);
    if (cluster.shape.persists() || !value.equals("nil")) {
      assertThat(ask(primary, "GET " + SAVED_KEY)).as("lost: the saved data").isEqualTo("old");
      assertThat(value).as("lost: the saved value").isNotEqualTo("nil");
    }
    if (value.equals("new")) {
      return Outcome.KEPT;
    }
    assertThat(value).as("unavailable: the value at the end").isIn("old", "nil");
    assertThat(mustSurvive).as("lost: although the write must survive these faults").isFalse();
    observer.checkLoss(sequence.has(Fault.OLD_DIRECTORY));
    return Outcome.LOST;
  }

  private Outcome declareLastLost() {
    bringBackAllBut(1);
    run(sequence.isLate() ? LATE_MS : EARLY_MS, this::isRecovered);
    String last = away.removeFirst();
    cluster.kill(last);
    return remedy(() -> {
      // The command is rejected until the node counts as unreachable.
      for (int tries = 1;
          !ask(cluster.running.firstKey(), "RING REMOVE " + last + " LOST").equals("OK");
          tries++) {
        assertThat(tries).as("attempts to declare a node lost").isLessThan(50);
        simulation.run(Duration.ofMillis(TIMEOUT_MS));
      }
    });
  }

  /** Follows the advice in the log, after which the newest remaining replica must serve. */
  private Outcome remedy(Runnable declareLost) {
    observer.observe();
    List<String> holders = cluster.running.keySet().stream().filter(this::hasShard).toList();
    String expected = holders.stream().anyMatch(observer::hasWrite) ? "[new, old]" : "[old, old]";
    for (String name : List.copyOf(cluster.running.keySet())) {
      if (cluster.cache(name).hasDiscardedFiles()) {
        cluster.kill(name);
        Map<String, byte[]> files = new HashMap<>(cluster.disk(name).copy());
        files.keySet().removeIf(path -> path.startsWith("damaged/"));
        cluster.disk(name).restore(files);
        cluster.start(name, 0);
      }
    }
    declareLost.run();
    cluster.settle();
    String values = ask(cluster.row(KEY).primary().node(), "MGET " + KEY + " " + SAVED_KEY);
    boolean hasIntactFiles =
        cluster.shape.persists()
            && sequence.failures().stream().filter(each -> each.fault().damagesFiles()).count()
                    + (sequence.secondFault() == SecondFault.LAST_IS_DECLARED_LOST ? 1 : 0)
                < replicas.size();
    if (hasIntactFiles
        || (cluster.shape.persists() && !holders.isEmpty())
        || expected.contains("new")) {
      assertThat(values).as("lost: the data that the remedy restores").isEqualTo(expected);
    }
    assertThat(values).as("unavailable: after the remedy").isIn(expected, "[nil, nil]");
    if (!values.contains("new") && !sequence.has(Fault.OLD_DIRECTORY)) {
      observer.checkWarning();
    }
    return Outcome.REMEDIED;
  }
}
