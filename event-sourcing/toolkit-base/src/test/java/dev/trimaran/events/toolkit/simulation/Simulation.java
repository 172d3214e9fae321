package dev.trimaran.events.toolkit.simulation;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Timeouts;
import dev.trimaran.events.toolkit.process.Stuck;
import dev.trimaran.events.toolkit.process.WorkerAdmin;
import dev.trimaran.events.toolkit.projection.ProjectionException;
import dev.trimaran.events.toolkit.projection.Projector;
import dev.trimaran.events.toolkit.status.WorkerException;
import dev.trimaran.events.toolkit.worker.core.WorkerCore;
import dev.trimaran.events.toolkit.worker.core.WorkerInput;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/** One seeded run: a period with writers and faults, a recovery, and an idle period. */
final class Simulation implements AutoCloseable {
  static final List<String> ORDERS = List.of("a", "b", "c", "d");
  private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");
  private static final long FAULTS_MS = 12_000;
  private static final long MAX_RECOVERY_MS = 60_000;

  enum Fault {
    SLOW_CODE,
    THROWING_CODE,
    TIMEOUT,
    // The following faults can cost an instance its lease.
    LATENCY,
    PAUSE,
    CRASH,
    RESTART,
    LOST_REPLY,
    OUTAGE,
    SKEW,
    LOST_TAIL,
    ROLLOUT
  }

  final SplittableRandom random;
  final SimulatedLog log = new SimulatedLog(this);
  final SimulatedDatabase database = new SimulatedDatabase(this);
  final Oracle oracle = new Oracle(this);
  final Duration callTimeout;
  final int partitions;
  long nowMs;

  private final Set<Fault> faults = EnumSet.noneOf(Fault.class);
  private final List<Instance> instances = new ArrayList<>();

  /** The kinds of which an instance with the second definition has started. */
  private final Set<Shop.Kind> upgraded = EnumSet.noneOf(Shop.Kind.class);

  private final EventStore store = EventStore.over(log.direct, Shop.EVENTS);
  private boolean isFaulty = true;
  private int depth;
  private int events;

  Simulation(long seed) {
    random = new SplittableRandom(seed);
    boolean isCalm = random.nextInt(4) == 0;
    for (Fault fault : Fault.values()) {
      if (random.nextBoolean() && !(isCalm && fault.compareTo(Fault.LATENCY) >= 0)) {
        faults.add(fault);
      }
    }
    if (has(Fault.LOST_TAIL)) {
      faults.remove(Fault.ROLLOUT); // The log could lose the only record of the added type.
    }
    callTimeout = has(Fault.TIMEOUT) ? Duration.ofMillis(Shop.LEASE_MS / 2) : Timeouts.MAX;
    partitions = 1 + random.nextInt(2);
  }

  Instant wall() {
    return START.plusMillis(nowMs);
  }

  boolean has(Fault fault) {
    return faults.contains(fault);
  }

  boolean mayLoseLease() {
    return faults.stream().anyMatch(fault -> fault.compareTo(Fault.LATENCY) >= 0);
  }

  boolean injects(Fault fault, int oneIn) {
    return isFaulty && nowMs < FAULTS_MS && has(fault) && random.nextInt(oneIn) == 0;
  }

  boolean canNest() {
    return depth < 3;
  }

  /** Returns the violations. */
  List<String> run() throws SQLException {
    for (Shop.Kind kind : Shop.Kind.values()) {
      for (int i = 2 + random.nextInt(2); i > 0; i--) {
        instances.add(new Instance(this, kind, false));
      }
    }
    runFor(FAULTS_MS);
    isFaulty = false;

    long endMs = nowMs + MAX_RECOVERY_MS;
    int quietLeases = 0;
    while (quietLeases < 4 && nowMs < endMs) {
      int appends = log.appends();
      boolean hasActed = completeRollout() || operate();
      runFor(Shop.LEASE_MS);
      quietLeases = hasActed || appends != log.appends() ? 0 : quietLeases + 1;
    }
    oracle.require(nowMs < endMs, "the workers never become idle");
    oracle.require(database.borrowed == 0, "an idle projection holds a connection");
    for (Instance instance : instances) {
      instance
          .worker
          .failure()
          .ifPresent(
              failure -> oracle.require(false, "a " + instance.kind + " still fails: " + failure));
    }
    return oracle.check().stream().map(violation -> violation + " under " + faults).toList();
  }

  /** The older instances keep running, so one newer instance of each kind must take over. */
  private boolean completeRollout() {
    int before = instances.size();
    for (Shop.Kind kind : Shop.Kind.values()) {
      if (has(Fault.ROLLOUT)
          && instances.stream().noneMatch(each -> each.kind == kind && each.followsWaivers)) {
        instances.add(new Instance(this, kind, true));
      }
    }
    return instances.size() > before;
  }

  void runFor(long durationMs) {
    depth++;
    for (long endMs = nowMs + durationMs; nowMs < endMs; ) {
      nowMs += 1 + random.nextInt(150);
      if (nowMs < FAULTS_MS) {
        disturb();
      }
      int first = random.nextInt(instances.size());
      for (int i = 0; i < instances.size(); i++) {
        step((first + i) % instances.size());
      }
    }
    var unused = Thread.interrupted();
    depth--;
  }

  private void step(int index) {
    Instance instance = instances.get(index);
    if (instance.isCrashed || instance.worker.query(WorkerCore::isClosed)) {
      boolean hasStopped =
          instance.worker.query(WorkerCore::failure).orElse(null) instanceof WorkerException;
      oracle.require(
          !hasStopped || has(Fault.LOST_TAIL),
          "a " + instance.kind + " has stopped without a reason");
      if (random.nextInt(6) == 0 || !isFaulty) {
        instances.set(index, new Instance(this, instance.kind, injects(Fault.ROLLOUT, 2)));
      }
    } else if (injects(Fault.RESTART, 60) || injects(Fault.ROLLOUT, 40)) {
      instance.worker.accept(new WorkerInput.Close(true));
    } else if (instance.followsWaivers
        && instance.worker.query(core -> core.hasJoined() && core.failure().isEmpty())) {
      upgraded.add(instance.kind);
    }
    try {
      instance.step();
    } catch (RuntimeException | AssertionError e) {
      // An enclosing task would take this for the failure of its own call.
      oracle.require(
          false, "the worker threw " + e + " at " + List.of(e.getStackTrace()).subList(0, 4));
    }
  }

  private void disturb() {
    // The writers pause at times, so that the leases lapse.
    while (nowMs / 2_000 % 3 != 2 && random.nextInt(4) == 0) {
      write(ORDERS.get(random.nextInt(ORDERS.size())));
    }
    if (injects(Fault.OUTAGE, 80)) {
      log.downUntilMs = nowMs + random.nextLong(2 * Shop.LEASE_MS);
    }
    if (injects(Fault.OUTAGE, 80)) {
      database.downUntilMs = nowMs + random.nextLong(2 * Shop.LEASE_MS);
    }
    if (injects(Fault.LOST_TAIL, 70)) {
      int lost = 1 + random.nextInt(6);
      log.loseTail(lost);
      for (int i = random.nextInt(2 * lost); i > 0; i--) {
        write(ORDERS.get(random.nextInt(ORDERS.size())));
      }
    }
    if (random.nextInt(25) == 0) {
      operate();
    }
  }

  private void write(String order) {
    if (!oracle.isAlmostDue(order)) {
      Shop.Event event =
          switch (random.nextInt(upgraded.size() == Shop.Kind.values().length ? 3 : 2)) {
            case 0 -> new Shop.Billed(order, ++events);
            case 1 -> new Shop.Paid(order, ++events);
            default -> new Shop.Waived(order, ++events);
          };
      store.append("order-" + order, ExpectedRevision.ANY, List.of(event));
    }
  }

  /** Does what the workers' reports advise, and returns whether there was anything to do. */
  private boolean operate() {
    List<WorkerAdmin> admins =
        new ArrayList<>(
            List.of(WorkerAdmin.handlers(log.direct), WorkerAdmin.processes(log.direct)));
    boolean hasActed = false;
    // An open transaction would block the operator.
    if (database.borrowed == 0) {
      admins.add(Projector.admin(database.viewOf(null)));
      for (Instance instance : instances) {
        if (!hasActed
            && !instance.isCrashed
            && instance.worker.failure().orElse(null) instanceof ProjectionException e
            && Projector.isPermanent(e)) {
          oracle.require(
              has(Fault.LOST_TAIL) || (has(Fault.ROLLOUT) && e.getCause() != null),
              "a projection has stopped without a reason: " + e);
          Projector.reset(database.viewOf(null), Shop.NAME);
          upgraded.remove(Shop.Kind.PROJECTION);
          oracle.hasReset = true;
          hasActed = true;
        }
      }
    }
    for (WorkerAdmin admin : admins) {
      for (Stuck stuck :
          admin.list().stream().flatMap(status -> status.stuck().stream()).toList()) {
        admin.retry(Shop.NAME, stuck.key());
        hasActed = true;
      }
    }
    return hasActed;
  }

  @Override
  public void close() throws SQLException {
    database.close();
  }
}
