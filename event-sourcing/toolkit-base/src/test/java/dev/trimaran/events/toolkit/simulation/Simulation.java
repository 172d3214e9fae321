package dev.trimaran.events.toolkit.simulation;

import dev.trimaran.events.toolkit.log.Timeouts;
import dev.trimaran.events.toolkit.process.Stuck;
import dev.trimaran.events.toolkit.status.WorkerException;
import dev.trimaran.events.toolkit.worker.core.WorkerCore;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** One seeded run: a period with writers and faults, a recovery, and an idle period. */
final class Simulation implements AutoCloseable {
  private static final boolean TRACES = Boolean.getBoolean("sim.trace");
  private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");
  static final long FAULTS_MS = 12_000;
  static final int MAX_CONCURRENCY = 8;
  private static final long MAX_RECOVERY_MS = 60_000;

  final SplittableRandom random;
  final SimulatedLog log = new SimulatedLog(this);
  final SimulatedDatabase database = new SimulatedDatabase(this);
  final Customers customers = new Customers(this);
  final Operator operator = new Operator(this);
  final Erasures erasures = new Erasures(this);
  final HandlerOracle handler = new HandlerOracle(this);
  final ProcessOracle processes = new ProcessOracle(this);
  final CommandOracle commands = new CommandOracle(this);
  final ParallelOracle parallel = new ParallelOracle(this);
  final List<Shop.Kind> kinds = new ArrayList<>(List.of(Shop.Kind.HANDLER, Shop.Kind.PROCESS));
  final JobOracle jobs;
  final Release latest;
  final Duration callTimeout;
  final int partitions;
  final int maxConcurrency;
  final boolean usesSql;

  /** Whether the projection declares that it may quarantine a stream, instead of stopping. */
  final boolean hasIndependentStreams;

  /** Whether the log rejects an instance that has seen a lost event. */
  final boolean isGuarded;

  /** Whether some instances quarantine the streams of every projection, as release 0.8.0 does. */
  final boolean hasRelease080;

  /** Whether the definition declares that an ended process ignores all events. */
  final boolean ignoresEventsAfterEnd;

  long nowMs;

  /**
   * Whether a projection has read an event that the log has lost, so that its rows may be wrong.
   */
  boolean hasProjectedLostEvent;

  /** Counts the application's calls, because a busy projection writes nothing to the log. */
  int calls;

  private final Set<Fault> faults = EnumSet.noneOf(Fault.class);
  private final List<Instance> instances = new ArrayList<>();

  /** The replaced instances whose abandoned jobs still run. */
  private final List<Instance> retired = new ArrayList<>();

  /** The kinds of worker that have started an instance that follows the added event type. */
  final Set<Shop.Kind> upgraded = EnumSet.noneOf(Shop.Kind.class);

  private final Accounts accounts = new Accounts(this);
  private final Set<String> violations = new LinkedHashSet<>();
  private final Set<String> involved = new LinkedHashSet<>();
  private boolean isFaulty = true;

  private int depth;
  private int incarnations;

  Simulation(long seed) {
    random = new SplittableRandom(seed);
    boolean isCalm = random.nextInt(6) == 0;
    boolean isGraceful = random.nextInt(4) == 0;
    int oneIn = 2 + random.nextInt(2);
    for (Fault fault : Fault.values()) {
      if (random.nextInt(oneIn) == 0
          && !(isCalm && fault.mayCostLease())
          && !(isGraceful && fault.isAbrupt())) {
        faults.add(fault);
      }
    }
    if (has(Fault.LOST_TAIL)) {
      faults.remove(Fault.ADDED_TYPE); // The log could lose the only record of the added type.
    }
    callTimeout = has(Fault.TIMEOUT) ? Duration.ofMillis(Shop.LEASE_MS / 2) : Timeouts.MAX;
    partitions = pick(List.of(1, 1, 2));
    maxConcurrency = pick(List.of(1, 3, MAX_CONCURRENCY, MAX_CONCURRENCY));
    isGuarded = random.nextBoolean();
    hasRelease080 = random.nextInt(3) == 0;
    ignoresEventsAfterEnd = seed % 4 == 0;
    usesSql = random.nextInt(4) == 0;
    latest = new Release(has(Fault.ADDED_TYPE), has(Fault.UPCASTER));
    // The database is the most expensive part, so most seeds omit it.
    if (random.nextInt(3) == 0) {
      kinds.add(Shop.Kind.PROJECTION);
    }
    hasIndependentStreams = random.nextInt(4) == 0;
    jobs = new JobOracle(this, seed % 2 == 0);
  }

  void require(boolean condition, String violation) {
    if (!condition) {
      trace(() -> "VIOLATION " + violation);
      violations.add(violation);
    }
  }

  /** Like {@link #require(boolean, String)}, and adds the order's history to the report. */
  void require(String order, boolean condition, String violation) {
    require(condition, violation);
    if (!condition) {
      involved.add(order);
    }
  }

  void trace(Supplier<String> line) {
    if (TRACES) {
      System.out.println(nowMs + " " + line.get());
    }
  }

  <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  Release anyRelease() {
    return random.nextBoolean() ? latest : Release.FIRST;
  }

  int nextIncarnation() {
    return ++incarnations;
  }

  List<Instance> instancesOf(Shop.Kind kind) {
    return instances.stream().filter(instance -> instance.kind == kind).toList();
  }

  Stream<Instance> allInstances() {
    return Stream.concat(instances.stream(), retired.stream());
  }

  Instant wall() {
    return START.plusMillis(nowMs);
  }

  boolean has(Fault fault) {
    return faults.contains(fault);
  }

  boolean mayLoseLease() {
    return faults.stream().anyMatch(Fault::mayCostLease);
  }

  boolean injects(Fault fault, int oneIn) {
    return isFaulty && nowMs < FAULTS_MS && has(fault) && random.nextInt(oneIn) == 0;
  }

  boolean canNest() {
    return depth < 3;
  }

  boolean stopsGracefully() {
    return faults.stream().noneMatch(Fault::isAbrupt);
  }

  /** Returns the violations. */
  List<String> run() throws SQLException {
    runFaults();
    recover();
    if (maxConcurrency > 1 && random.nextInt(6) == 0) {
      parallel.probe();
      recover();
    }
    check();
    return report();
  }

  /** Like {@link #run}, but the only worker is a job, which never becomes idle. */
  List<String> runJob() {
    kinds.clear();
    kinds.add(Shop.Kind.JOB);
    runFaults();
    jobs.recoverAndCheck();
    return report();
  }

  private void runFaults() {
    for (Shop.Kind kind : kinds) {
      for (int i = 2 + random.nextInt(2); i > 0; i--) {
        instances.add(new Instance(this, kind, Release.FIRST));
      }
    }
    runFor(FAULTS_MS);
    isFaulty = false;
  }

  private List<String> report() {
    List<String> report = new ArrayList<>(violations);
    if (!report.isEmpty()) {
      report.add("under " + faults + (isGuarded ? " with" : " without") + " a guard");
      involved.stream().limit(2).forEach(order -> report.add(KeyHistory.of(log, order)));
    }
    return report;
  }

  private void recover() {
    long endMs = nowMs + MAX_RECOVERY_MS;
    int quietLeases = 0;
    while (quietLeases < 4 && nowMs < endMs) {
      long activity = activity();
      boolean hasActed = completeRollout() || operator.followReports();
      runFor(Shop.LEASE_MS);
      quietLeases = hasActed || activity != activity() ? 0 : quietLeases + 1;
    }
    require(nowMs < endMs, "the workers never become idle");
    require(database.borrowed == 0, "an idle projection holds a connection");
    for (Instance instance : instances) {
      instance
          .worker
          .failure()
          .ifPresent(failure -> require(false, "a " + instance.kind + " still fails: " + failure));
    }
  }

  /** A SQL projection neither calls the application nor appends, so its position counts too. */
  private long activity() {
    return log.appends() + calls + (usesSql ? operator.projectedPosition() : 0);
  }

  private void check() throws SQLException {
    for (Shop.Kind kind : kinds) {
      List<Stuck> stuck = operator.stuck(kind);
      require(stuck.isEmpty(), "rule 11: the " + kind + " is left with " + stuck);
    }
    for (String order : customers.orders) {
      handler.check(order);
      processes.check(order);
      commands.check(order);
      if (kinds.contains(Shop.Kind.PROJECTION)) {
        var expected = new Expectation(this, Shop.Kind.PROJECTION, order);
        List<String> rows = database.rows(order);
        require(
            order,
            expected.isMetBy(rows),
            "the read model has " + rows + " instead of " + expected);
      }
    }
    if (kinds.contains(Shop.Kind.PROJECTION)
        && partitions == 1
        && !hasIndependentStreams
        && !hasRelease080) {
      checkOrderAcrossStreams();
    }
    erasures.check();
    parallel.check();
    operator.checkNothingRemains();
  }

  /** Only the type that a rollback passes over may be late. Event numbers increase with the log. */
  private void checkOrderAcrossStreams() throws SQLException {
    Set<String> late = new HashSet<>();
    for (String order : customers.orders) {
      late.addAll(new Expectation(this, Shop.Kind.PROJECTION, order).late);
    }
    List<Integer> numbers =
        database.rows("%").stream()
            .filter(row -> !late.contains(row))
            .map(Integer::valueOf)
            .toList();
    require(
        numbers.equals(numbers.stream().sorted().toList()),
        "a projection has passed a failed event: " + numbers);
  }

  /** The older instances keep running, so one newer instance of each kind must take over. */
  private boolean completeRollout() {
    int before = instances.size();
    for (Shop.Kind kind : kinds) {
      if (instancesOf(kind).stream().noneMatch(each -> each.release.equals(latest))) {
        instances.add(new Instance(this, kind, latest));
      }
    }
    return instances.size() > before;
  }

  void runFor(long durationMs) {
    depth++;

    for (long endMs = nowMs + durationMs; nowMs < endMs; ) {
      nowMs += 1 + random.nextInt(150);
      if (nowMs < FAULTS_MS) {
        guard("a writer or the operator", this::disturb);
      }
      int first = random.nextInt(instances.size());
      for (int i = 0; i < instances.size(); i++) {
        step((first + i) % instances.size());
      }
      List.copyOf(retired).forEach(Instance::step);
      retired.removeIf(instance -> !instance.hasStartedJobs());
    }
    var _ = Thread.interrupted();
    depth--;
  }

  private void step(int index) {
    Instance instance = instances.get(index);
    if (isGuarded && instance.hasSeenLostEvent() && (!isFaulty || random.nextInt(10) == 0)) {
      instance.isCrashed = true; // The operator restarts it, as the log's error advises.
    }
    if (instance.isCrashed || instance.worker.query(WorkerCore::isClosed)) {
      boolean hasStopped =
          instance.worker.query(WorkerCore::failure).orElse(null) instanceof WorkerException;
      require(
          !hasStopped || instance.hasReachedLostPosition() || instance.isDeleted,
          instance.name
              + " has stopped without a reason: "
              + instance.worker.query(WorkerCore::failure));
      if (random.nextInt(6) == 0 || !isFaulty) {
        retired.add(instance);
        instances.set(
            index, new Instance(this, instance.kind, isFaulty ? anyRelease() : Release.FIRST));
      }
    } else if (injects(Fault.RESTART, 60)
        || injects(Fault.ADDED_TYPE, 40)
        || injects(Fault.UPCASTER, 60)) {
      instance.close();
    } else if (instance.release.followsWaivers()
        && instance.worker.query(core -> core.hasJoined() && core.failure().isEmpty())) {
      upgraded.add(instance.kind);
    }
    guard("the worker", instance::step);
  }

  void guard(String actor, Runnable action) {
    try {
      action.run();
    } catch (RuntimeException | AssertionError e) {

      require(false, actor + " threw " + e + " at " + List.of(e.getStackTrace()).subList(0, 4));
    }
  }

  private void disturb() {
    // The writers pause at times, so that the leases lapse.
    while (nowMs / 2_000 % 3 != 2 && random.nextInt(4) == 0) {
      customers.write();
    }
    if (injects(Fault.BURST, 50)) {
      customers.writeBurst();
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
        customers.write();
      }
    }
    if (kinds.contains(Shop.Kind.JOB)) {
      jobs.operate();
      return;
    }
    if (random.nextInt(25) == 0) {
      operator.followReports();
    }
    operator.disturb();
    if (injects(Fault.FORGET, 50)) {
      customers.forget();
    }
    if (injects(Fault.SNAPSHOT, 6)) {
      accounts.use();
    }
    if (random.nextInt(20) == 0) {
      customers.addNote();
    }
  }

  @Override
  public void close() throws SQLException {
    // A crash ends the threads of the suspended jobs.
    retired.addAll(instances);
    for (Instance instance : retired) {
      instance.isCrashed = true;
      instance.step();
    }
    database.close();
  }
}
