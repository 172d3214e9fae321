package dev.trimaran.events.toolkit.simulation;

import dev.trimaran.events.toolkit.status.WorkerException;
import dev.trimaran.events.toolkit.worker.Worker;
import dev.trimaran.events.toolkit.worker.WorkerClock;
import dev.trimaran.events.toolkit.worker.core.WorkerCore;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** One start of one worker, with its own clocks. */
final class Instance {

  /** How far a wall clock can be ahead. No event is written this close before a deadline. */
  static final int MAX_AHEAD_MS = 40;

  final Shop.Kind kind;
  final boolean followsWaivers;
  final WorkerClock clock;
  final Worker worker;
  boolean isCrashed;
  private final Simulation world;
  private final Set<String> running = new HashSet<>();
  private final List<Worker.Job> jobs = new ArrayList<>();
  private int pauses;

  Instance(Simulation world, Shop.Kind kind, boolean followsWaivers) {
    this.world = world;
    this.kind = kind;
    this.followsWaivers = followsWaivers;
    long skewMs =
        world.injects(Simulation.Fault.SKEW, 2) ? MAX_AHEAD_MS - world.random.nextInt(3) * 700L : 0;
    long originMs = world.random.nextInt(1_000_000);
    clock = new WorkerClock(() -> originMs + world.nowMs, () -> world.wall().plusMillis(skewMs));
    worker = Shop.newWorker(this, world);
  }

  /** Runs some of the ready jobs in random order. The log is followed at most once. */
  void step() {
    if (pauses > 0 || isCrashed) {
      return;
    }
    worker.tick();
    for (int i = 0; i < 12 && !isCrashed; i++) {
      for (Worker.Job job = worker.take(i == 0); job != null; job = worker.take(i == 0)) {
        jobs.add(job);
      }
      var unused = Thread.interrupted(); // All simulated threads share this flag.
      if (!jobs.isEmpty()) {
        jobs.remove(world.random.nextInt(jobs.size())).run(0);
      }
    }
  }

  /** Precedes and follows each request. */
  void faultPoint() {
    if (world.canNest() && world.injects(Simulation.Fault.PAUSE, 400)) {
      pauses++;
      world.runFor(world.random.nextLong(3 * Shop.LEASE_MS));
      pauses--;
    } else if (world.canNest() && world.injects(Simulation.Fault.LATENCY, 60)) {
      world.runFor(1);
    }
    isCrashed |= world.injects(Simulation.Fault.CRASH, 300);
    if (isCrashed) {
      throw new InternalError("the instance has crashed");
    }
  }

  /** Stands for the application's code, which may be slow or throw. */
  void userCode(String order) {
    world.oracle.require(
        running.add(order) || world.mayLoseLease(),
        "two calls for " + order + " overlap in a " + kind);
    try {
      faultPoint();
      if (world.canNest() && world.injects(Simulation.Fault.SLOW_CODE, 25)) {
        beSlow(order);
      }
      faultPoint();
      if (world.injects(Simulation.Fault.THROWING_CODE, 8)) {
        Thread.currentThread().interrupt();
        if (world.random.nextBoolean()) {
          throw new StackOverflowError("\0");
        }
        throw new NullPointerException("\0");
      }
    } finally {
      running.remove(order);
    }
  }

  private void beSlow(String order) {
    long durationMs = world.random.nextLong(3 * Shop.LEASE_MS);
    world.runFor(durationMs);
    if (durationMs > Shop.LEASE_MS
        && !world.mayLoseLease()
        && !world.has(Simulation.Fault.TIMEOUT)) {
      worker.tick();
      boolean isReported =
          worker.failure().orElse(null) instanceof WorkerException
              && worker.query(WorkerCore::hung).stream()
                  .anyMatch(call -> call.key().endsWith(order));
      world.oracle.require(isReported, "a " + kind + " does not report its hung call");
    }
  }
}
