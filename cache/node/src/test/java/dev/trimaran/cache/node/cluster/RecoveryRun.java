package dev.trimaran.cache.node.cluster;

import static dev.trimaran.cache.node.cluster.Guarantees.TIMEOUT_MS;
import static dev.trimaran.cache.node.cluster.RecoveryObserver.KEY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.cluster.table.ClusterBug;
import dev.trimaran.cache.cluster.table.Member;
import dev.trimaran.cache.cluster.table.RingRules;
import dev.trimaran.cache.cluster.table.Row;
import dev.trimaran.cache.core.protocol.session.Session;
import dev.trimaran.cache.node.cluster.RecoverySequence.Failure;
import dev.trimaran.cache.node.cluster.RecoverySequence.Fault;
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
    /** Damaged files keep the shard closed until an operator decides. */
    CLOSED
  }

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
    var rules = new RingRules(setup.minCopies(), TIMEOUT_MS, 64L << 20, 64L << 20, bugs);
    var shape = new SimulatedCluster.Shape(1, setup.copies(), false, 0, rules);
    int nodes = Math.max(SimulatedCluster.VOTERS, setup.copies() + 1);
    cluster =
        new SimulatedCluster(simulation, shape.with(setup.storage().durability), nodes, nodes);
    // With a controller at all times, every wait starts as early as it can.
    cluster.table.survivesWithOneVoter();
    cluster.expectsDamage = true;
    Row row = cluster.row(KEY);
    replicas =
        row.inSync().stream()
            .sorted(Comparator.comparing(member -> !member.equals(row.primary())))
            .map(Member::node)
            .toList();
    write();
    observer = new RecoveryObserver(cluster);
    mustSurvive = Guarantees.mustSurvive(sequence, cluster.row(KEY).inSync().size());
  }

  static Outcome play(RecoverySequence sequence, Set<ClusterBug> bugs) {
    RecoveryRun run = new RecoveryRun(sequence, bugs);
    try {
      run.fail();
      run.recover();
      return run.judge();
    } finally {
      List.copyOf(run.cluster.running.keySet()).forEach(run.cluster::kill);
    }
  }

  private void write() {
    Setup setup = sequence.setup();
    SimulatedClient client = cluster.connect(replicas.getFirst());
    assertThat(cluster.ask(client, "SET " + KEY + " old")).isEqualTo("OK");
    if (setup.storage() != Storage.NONE) {
      cluster.running.keySet().forEach(this::save);
    }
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
      save(replicas.getFirst());
    }
    cluster.log.clear();
  }

  private void save(String name) {
    var local = new SimulatedClient(cluster.cache(name), Session.Port.CLUSTER);
    assertThat(cluster.ask(local, "SAVE")).isEqualTo("OK");
  }

  private void fail() {
    cluster.table.away.clear();
    for (Failure failure : sequence.failures()) {
      String name = replicas.get(failure.replica());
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
      case DAMAGE -> {
        cluster.kill(name);
        DiskFaults disk = cluster.disk(name);
        String path =
            disk.paths().stream().filter(each -> each.endsWith(".snapshot")).toList().getLast();
        disk.flipBit(path, disk.size(path) / 2, 0);
        observer.damaged(name);
      }
    }
    observer.observe();
  }

  private void recover() {
    if (isSecondFaultPending && sequence.secondFault() != SecondFault.NEW_PRIMARY_CRASHES) {
      run(STEP_MS, () -> false);
      String first = away.removeFirst();
      bringBack(first);
      run(SECOND_FAULT_AFTER_MS, () -> false);
      boolean pauses = sequence.secondFault() == SecondFault.FIRST_TO_RETURN_PAUSES;
      inject(first, pauses ? Fault.PAUSE : Fault.POWER_LOSS);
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
      return Outcome.CLOSED;
    }
    run(RecoverySequence.SLOW_LOAD_MS, observer::areAllLoaded);
    SimulatedClient client = cluster.connect(cluster.row(KEY).primary().node());
    String value = cluster.ask(client, "GET " + KEY);
    if (value.equals("new")) {
      return Outcome.KEPT;
    }
    assertThat(value).as("unavailable: the value at the end").isIn("old", "nil");
    assertThat(mustSurvive).as("lost: although the write must survive these faults").isFalse();
    observer.checkLoss();
    return Outcome.LOST;
  }
}
