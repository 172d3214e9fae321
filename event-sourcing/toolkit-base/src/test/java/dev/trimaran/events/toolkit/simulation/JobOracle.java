package dev.trimaran.events.toolkit.simulation;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.process.JobAdmin;
import dev.trimaran.events.toolkit.process.JobBuilder;
import dev.trimaran.events.toolkit.process.JobCall;
import dev.trimaran.events.toolkit.process.JobStatus;
import dev.trimaran.events.toolkit.process.WorkerAdmin;
import dev.trimaran.events.toolkit.subscription.Backoff;
import dev.trimaran.events.toolkit.worker.core.WorkerCore;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Defines and operates the job, and checks its calls. The latest release has another rate. */
final class JobOracle {

  private static final long FIRST_RATE_MS = 700;
  private static final long LATEST_RATE_MS = 1_000;
  private static final String STATE = "handler::job:" + Shop.NAME + ":state";

  private final Simulation world;
  private final boolean runsAllMissed;

  private final Map<UUID, JobCall> called = new LinkedHashMap<>();
  private final Map<Instant, UUID> keys = new HashMap<>();
  private final Set<UUID> succeeded = new HashSet<>();
  private final Map<Instance, Integer> running = new HashMap<>();
  private final Set<Instant> skipped = new HashSet<>();
  private final Set<Instant> skippedInAdvance = new HashSet<>();
  private long requestedMs = -1;
  private long lastRequestedRunMs = -1;
  private boolean wasDeleted;

  JobOracle(Simulation world, boolean runsAllMissed) {
    this.world = world;
    this.runsAllMissed = runsAllMissed;
  }

  private static long rateMs(Instance instance) {
    return instance.release.followsWaivers() ? LATEST_RATE_MS : FIRST_RATE_MS;
  }

  JobBuilder define(EventStore store, Instance instance) {
    Duration lease = Duration.ofMillis(Shop.LEASE_MS);
    JobBuilder job =
        store
            .job(Shop.NAME, call -> run(call, instance))
            .every(Duration.ofMillis(rateMs(instance)))
            .lease(lease)
            .retrying(new Backoff(Duration.ofMillis(100), lease, Integer.MAX_VALUE));
    if (world.has(Fault.TIMEOUT)) {
      job.callTimeout(world.callTimeout);
    }
    return runsAllMissed ? job.allMissedPeriods() : job;
  }

  /** The loss of the state or its deletion can undo any promise that the state has recorded. */
  private boolean hasWholeState() {
    return !wasDeleted && world.log.losses.isEmpty();
  }

  private static boolean isPlanned(UUID key) {
    return key.version() == 3;
  }

  private void run(JobCall call, Instance instance) {
    world.trace(() -> instance.name + " calls " + call);
    checkCall(call, instance);
    running.merge(instance, 1, Integer::sum);
    try {
      instance.faultPoint();
      if (world.injects(Fault.SLOW_CODE, 6)) {
        instance.suspendFor(world.random.nextLong(3 * Shop.LEASE_MS));
      } else if (world.injects(Fault.REMOTE_CALLS, 2)) {
        instance.suspendFor(world.random.nextInt(200));
      }
      instance.faultPoint();
      if (world.injects(Fault.THROWING_CODE, 3)) {
        throw new IllegalStateException("the run fails");
      }
      succeeded.add(call.idempotencyKey());
    } finally {
      running.computeIfPresent(instance, (_, count) -> count == 1 ? null : count - 1);
    }
  }

  private void checkCall(JobCall call, Instance instance) {
    UUID key = call.idempotencyKey();
    JobCall first = called.putIfAbsent(key, call);
    world.require(
        first == null
            || first.period().equals(call.period())
            || (!isPlanned(key) && !hasWholeState()),
        "a retry has another period: " + call);
    world.require(
        !succeeded.contains(key)
            || !world.stopsGracefully()
            || world.has(Fault.TIMEOUT)
            || world.has(Fault.SLOW_CODE) && world.mayLoseLease(),
        "a successful run is repeated without a reason: " + call);
    world.require(
        wasDeleted
            || states()
                .noneMatch(state ->
                    state.getKey() < instance.job().logEnd()
                        && state.getValue().at("/run/key").asString("").equals(key.toString())
                        && state.getValue().at("/run/finished").isString()),
        "a finished run is repeated: " + call);
    world.require(running.isEmpty() || world.mayLoseLease(), "two runs overlap");
    if (isPlanned(key)) {
      long periodMs = call.period().toEpochMilli();
      world.require(
          key.equals(keys.computeIfAbsent(call.period(), _ -> key)),
          "a period has two keys: " + call);
      world.require(
          periodMs % FIRST_RATE_MS == 0 || periodMs % LATEST_RATE_MS == 0,
          "an unplanned period runs: " + call);
      world.require(
          !call.period().isAfter(world.wall().plusMillis(Instance.MAX_AHEAD_MS)),
          "a period runs early: " + call);
      world.require(
          !skippedInAdvance.contains(call.period()) || !hasWholeState(),
          "a skipped period runs: " + call);
    } else {
      lastRequestedRunMs = world.nowMs;
    }
  }

  /** Returns the stored states with their positions. */
  private Stream<Map.Entry<Long, JsonNode>> states() {
    return world.log.written(STATE).stream()
        .map(event -> Map.entry(event.position(), world.log.json(event)));
  }

  void operate() {
    JobAdmin admin = WorkerAdmin.jobs(world.log.direct);
    if (admin.list().isEmpty() || world.log.direct.read(Read.stream(STATE)).events().isEmpty()) {
      return;
    }
    JobStatus job = admin.job(Shop.NAME);
    if (world.random.nextInt(40) == 0) {
      world.trace(() -> "the operator requests a run");
      admin.runNow(Shop.NAME);
      requestedMs = world.nowMs;
    } else if (world.injects(Fault.SKIP, 30)) {
      Instant next = job.nextRun().orElseThrow();
      admin.skipRun(Shop.NAME, next);
      skipped.add(next);
      skippedInAdvance.add(next);
    } else if (world.injects(Fault.SKIP, 4) && !admin.skipAll(Shop.NAME).isEmpty()) {
      skipped.add(job.lastRun().orElseThrow().period());
      // A requested run can fail without a call, while a call that has timed out is still running.
      if (!isPlanned(
          UUID.fromString(states().toList().getLast().getValue().at("/run/key").asString()))) {
        lastRequestedRunMs = world.nowMs;
      }
    } else if (world.injects(Fault.DELETE, 200)) {
      admin.delete(Shop.NAME);
      world.instancesOf(Shop.Kind.JOB).forEach(instance -> instance.isDeleted = true);
      wasDeleted = true;
    } else if (world.random.nextInt(10) == 0) {
      admin.retryAll(Shop.NAME);
    }
  }

  void recoverAndCheck() {
    world.runFor(15 * Shop.LEASE_MS);
    Instant settled = world.wall().minusSeconds(3); // The holder's clock can be behind.
    JobStatus job = WorkerAdmin.jobs(world.log.direct).job(Shop.NAME);
    world.require(
        job.lastRun().filter(run -> run.failure().isEmpty()).isPresent()
            && job.nextRun().orElseThrow().isAfter(settled),
        "the job does not recover: " + job);
    for (Instance instance : world.instancesOf(Shop.Kind.JOB)) {
      world.require(
          instance.worker.failure().isEmpty(),
          instance.name + " still fails: " + instance.worker.failure());
      world.require(
          !instance.worker.query(WorkerCore::isWorking)
              || job.schedule().equals("every " + Duration.ofMillis(rateMs(instance))),
          "the schedule of the active instance does not apply: " + job);
    }
    if (hasWholeState()) {
      checkNothingIsLost(settled);
    }
    for (JsonNode state : states().map(Map.Entry::getValue).toList()) {
      JsonNode run = state.path("run");
      world.require(
          runsAllMissed
              || run.isNull()
              || world.has(Fault.ADDED_TYPE)
              || Instant.parse(run.path("period").asString())
                  .plusMillis(FIRST_RATE_MS)
                  .isAfter(Instant.parse(run.path("started").asString())),
          "a missed period runs that is not the latest: " + run);
    }
    world.require(
        world.log.direct.read(Read.stream(STATE)).events().size() == 1 || !hasWholeState(),
        "old states stay live");
  }

  private void checkNothingIsLost(Instant settled) {
    for (JobCall call : called.values()) {
      world.require(
          succeeded.contains(call.idempotencyKey()) || skipped.contains(call.period()),
          "a run is dropped: " + call);
    }
    world.require(lastRequestedRunMs >= requestedMs, "a request is dropped");
    boolean missesNothing =
        !world.mayLoseLease()
            && Stream.of(Fault.SLOW_CODE, Fault.THROWING_CODE, Fault.REMOTE_CALLS)
                .noneMatch(world::has);
    if ((runsAllMissed || missesNothing) && !world.has(Fault.ADDED_TYPE)) {
      long firstMs =
          Instant.parse(states().findFirst().orElseThrow().getValue().path("through").asString())
              .toEpochMilli();
      for (long ms = (firstMs / FIRST_RATE_MS + 1) * FIRST_RATE_MS;
          ms < settled.toEpochMilli();
          ms += FIRST_RATE_MS) {
        Instant period = Instant.ofEpochMilli(ms);
        world.require(
            keys.containsKey(period) || skipped.contains(period),
            "the period " + period + " never runs");
      }
    }
  }
}
