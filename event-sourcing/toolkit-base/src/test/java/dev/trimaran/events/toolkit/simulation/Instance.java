package dev.trimaran.events.toolkit.simulation;

import dev.trimaran.events.toolkit.status.WorkerException;
import dev.trimaran.events.toolkit.worker.Worker;
import dev.trimaran.events.toolkit.worker.WorkerClock;
import dev.trimaran.events.toolkit.worker.core.WorkerCore;
import dev.trimaran.events.toolkit.worker.core.WorkerInput;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** One start of one worker, with its own clocks. */
final class Instance {

  /** How far a wall clock can be ahead. No event is written this close before a deadline. */
  static final int MAX_AHEAD_MS = 40;

  /**
   * A job, and the state of the world when the worker issued it.
   *
   * @param lease the position of the instance's last write of the lease
   * @param losses how often the log had lost its tail
   */
  record Job(Worker.Job work, long beganMs, long logEnd, long lease, int losses) {}

  final String name;
  final Shop.Kind kind;
  final Release release;
  final WorkerClock clock;
  final Worker worker;
  boolean isCrashed;
  boolean isDeleted;
  long lease = -1;
  private final Simulation world;
  private final Set<String> running = new HashSet<>();
  private final List<Job> jobs = new ArrayList<>();
  private final Deque<Job> nestedJobs = new ArrayDeque<>();
  private int pauses;

  Instance(Simulation world, Shop.Kind kind, Release release) {
    this.world = world;
    this.kind = kind;
    this.release = release;
    name = kind + "#" + world.nextIncarnation();
    world.trace(() -> name + " starts with " + release);
    long skewMs = world.injects(Fault.SKEW, 2) ? MAX_AHEAD_MS - world.random.nextInt(3) * 700L : 0;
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
        jobs.add(new Job(job, world.nowMs, world.log.end(), lease, world.log.losses));
      }
      var unused = Thread.interrupted(); // All simulated threads share this flag.
      if (!jobs.isEmpty()) {
        nestedJobs.push(jobs.remove(world.random.nextInt(jobs.size())));
        try {
          job().work().run(0);
        } finally {
          nestedJobs.pop();
        }
      }
    }
  }

  /** Returns the job that is running. */
  Job job() {
    return nestedJobs.element();
  }

  void close() {
    world.trace(() -> name + " closes");
    worker.accept(new WorkerInput.Close(true));
  }

  void checkForm(Shop.Event event) {
    if (event instanceof Shop.Paid paid) {
      world.require(
          paid.amount() == release.amount(paid.number()),
          "rule 12: a " + kind + " receives another version of " + paid);
    }
  }

  void receive(Shop.Event event) {
    checkForm(event);
    userCode(event.order(), event.toString());
  }

  /** Precedes and follows each request. */
  void faultPoint() {
    if (world.canNest() && world.injects(Fault.PAUSE, 400)) {
      pauses++;
      world.runFor(world.random.nextLong(3 * Shop.LEASE_MS));
      pauses--;
    } else if (world.canNest() && world.injects(Fault.LATENCY, 60)) {
      world.runFor(1);
    }
    isCrashed |= world.injects(Fault.CRASH, 300);
    if (isCrashed) {
      world.trace(() -> name + " has crashed");
      throw new InternalError("the instance has crashed");
    }
  }

  /** Stands for the application's code, which may be slow, or throw and quote its data. */
  void userCode(String order, String data) {
    world.calls++;
    world.trace(() -> name + " calls " + data);
    world.erasures.delivered(order, data, this);
    world.require(
        running.add(order) || world.mayLoseLease(),
        "two calls for " + order + " overlap in a " + kind);
    try {
      faultPoint();
      if (world.canNest() && world.injects(Fault.SLOW_CODE, 25)) {
        beSlow(order);
      }
      faultPoint();
      if (world.injects(Fault.THROWING_CODE, 8)) {
        world.trace(() -> name + " throws");
        Thread.currentThread().interrupt();
        if (world.random.nextBoolean()) {
          throw new StackOverflowError("\0" + data);
        }
        throw new NullPointerException("\0" + data);
      }
    } finally {
      running.remove(order);
    }
  }

  private void beSlow(String order) {
    long durationMs = world.random.nextLong(3 * Shop.LEASE_MS);
    world.runFor(durationMs);
    if (durationMs > Shop.LEASE_MS && !world.mayLoseLease() && !world.has(Fault.TIMEOUT)) {
      worker.tick();
      boolean isReported =
          worker.failure().orElse(null) instanceof WorkerException
              && worker.query(WorkerCore::hung).stream()
                  .anyMatch(call -> call.key().endsWith(order));
      world.require(isReported, "a " + kind + " does not report its hung call");
    }
  }
}
