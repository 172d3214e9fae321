package dev.trimaran.events.toolkit.simulation;

import dev.trimaran.events.toolkit.context.Metadata;
import dev.trimaran.events.toolkit.log.RecordedEvent;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One incarnation of a worker, with its own clocks. */
final class Instance {

  /** How far a wall clock can be ahead. No event is written this close before a deadline. */
  static final int MAX_AHEAD_MS = 40;

  /**
   * A job, and the state of the world when the worker issued it.
   *
   * @param lease the position of the instance's last write of the lease
   * @param losses how often the log had lost its tail
   * @param verifiedLosses how many of those losses preceded the instance's last write of the lease
   * @param settledLosses how many of those losses preceded all the instance's unfinished jobs
   */
  record Job(
      Worker.Job work,
      long beganMs,
      long logEnd,
      long lease,
      int losses,
      int verifiedLosses,
      int settledLosses) {}

  private final class StartedJob {
    final Job job;
    final Coroutine code;
    long wakeMs;

    StartedJob(Job job) {
      this.job = job;
      code = new Coroutine(() -> world.guard("the worker", () -> job.work().run(0)));
    }
  }

  final String name;
  final Shop.Kind kind;
  final Release release;
  final int concurrency;
  final WorkerClock clock;
  final Worker worker;
  final boolean isRelease080;
  boolean isCrashed;
  boolean isDeleted;
  long lease = -1;
  private final Simulation world;
  private final Set<String> running = new HashSet<>();
  private final List<Job> jobs = new ArrayList<>();
  private final List<StartedJob> started = new ArrayList<>();

  /**
   * A projection's jobs would block while they wait for each other's pages and turns. They
   * therefore share the simulation's thread, and a slow job runs the rest of the world from within
   * itself.
   */
  private final Deque<Job> nested = new ArrayDeque<>();

  private @Nullable StartedJob current;
  private long pausedUntilMs;

  /** The position of the newest event that this instance has read or written. */
  private long seen = -1;

  /** The number of the last loss that included an event that this instance had seen, or 0. */
  private int lastSeenLoss;

  private int verifiedLosses;

  /** The last position of the log in any page, even if this instance did not receive that event. */
  long reached = -1;

  /** Like {@link #lastSeenLoss}, for {@link #reached}. */
  private int lastReachedLoss;

  Instance(Simulation world, Shop.Kind kind, Release release) {
    this.world = world;
    this.kind = kind;
    this.release = release;
    isRelease080 = world.hasRelease080 && world.random.nextBoolean();
    name = kind + "#" + world.nextIncarnation() + (isRelease080 ? "(0.8.0)" : "");
    concurrency = kind == Shop.Kind.PROJECTION ? 1 : 1 + world.random.nextInt(world.maxConcurrency);
    world.trace(() -> name + " starts with " + release + " and a concurrency of " + concurrency);
    long skewMs = world.injects(Fault.SKEW, 2) ? MAX_AHEAD_MS - world.random.nextInt(3) * 700L : 0;
    long originMs = world.random.nextInt(1_000_000);
    clock = new WorkerClock(() -> originMs + world.nowMs, () -> world.wall().plusMillis(skewMs));
    worker = Shop.newWorker(this, world);
  }

  /**
   * Starts some of the ready jobs, and interleaves them with the suspended jobs in random order.
   */
  void step() {
    if (!isPaused() && !isCrashed) {
      worker.tick();
    }
    boolean isEager = world.parallel.isProbing(this);
    int starts = isEager ? 40 : 10 + 2 * concurrency;
    int reads = isEager ? 24 : 1 + world.random.nextInt(Math.min(concurrency, 3));
    while (!isPaused()) {
      boolean mayStart = starts > 0 && !isCrashed;
      if (mayStart) {
        reads -= takeJobs(reads > 0);
      }
      List<StartedJob> awake =
          started.stream().filter(each -> isCrashed || each.wakeMs <= world.nowMs).toList();
      int choices = awake.size() + (mayStart ? jobs.size() : 0);
      if (choices == 0) {
        return;
      }
      int choice = world.random.nextInt(choices);
      if (choice < awake.size()) {
        resume(awake.get(choice));
      } else {
        starts--;
        start(jobs.remove(choice - awake.size()));
      }
    }
  }

  /** Returns how many of the jobs follow the log. */
  private int takeJobs(boolean followsLog) {
    int reads = 0;
    for (Worker.Job job = worker.take(followsLog); job != null; job = worker.take(followsLog)) {
      int losses = world.log.losses.size();
      int settled =
          Stream.concat(jobs.stream(), started.stream().map(each -> each.job))
              .mapToInt(Job::losses)
              .reduce(losses, Math::min);
      jobs.add(new Job(job, world.nowMs, world.log.end(), lease, losses, verifiedLosses, settled));
      if (job.followsLog()) {
        reads++;
      }
    }
    return reads;
  }

  private void start(Job job) {
    if (kind != Shop.Kind.PROJECTION) {
      started.add(new StartedJob(job));
      resume(started.getLast());
      return;
    }
    var _ = Thread.interrupted(); // All nested jobs share this flag.
    nested.push(job);
    try {
      job.work().run(0);
    } finally {
      nested.pop();
    }
  }

  private void resume(StartedJob job) {
    var _ = Thread.interrupted(); // A nested job can leave this flag.
    current = job;
    job.code.resume();
    current = null;
    if (job.code.isDone()) {
      started.remove(job);
    }
  }

  void saw(RecordedEvent event) {
    seen = Math.max(seen, event.position());
  }

  /** Records that the log has lost its events from a position on. */
  void lost(long from) {
    if (Math.max(seen, reached) >= from) {
      lastReachedLoss = world.log.losses.size();
      reached = from - 1;
    }
    if (seen >= from) {
      lastSeenLoss = world.log.losses.size();
      seen = from - 1;
    }
  }

  boolean hasReachedLostPosition() {
    return lastReachedLoss > 0;
  }

  /** The guard does not cover the positions that a query has passed without returning an event. */
  boolean mayPassLostPosition(Job job) {
    return lastReachedLoss > job.verifiedLosses();
  }

  boolean hasSeenLostEvent() {
    return lastSeenLoss > 0;
  }

  /**
   * A worker verifies its position, or loads a checkpoint, with each write of the lease. That does
   * not cover a page whose read was still in progress.
   */
  void wroteLease(long position) {
    lease = position;
    verifiedLosses = Math.max(verifiedLosses, job().settledLosses());
  }

  /** Returns whether a job may depend on a lost event. */
  boolean isStale(Job job) {
    return lastSeenLoss > job.verifiedLosses();
  }

  private boolean isPaused() {
    return !isCrashed && world.nowMs < pausedUntilMs;
  }

  boolean hasStartedJobs() {
    return !started.isEmpty();
  }

  /** Returns the job that is running. */
  Job job() {
    return current == null ? nested.element() : current.job;
  }

  /**
   * Suspends the running job. With a duration of 0, only this instance's other jobs can run
   * meanwhile.
   */
  void suspendFor(long durationMs) {
    StartedJob own = current;
    if (own == null) {
      Metadata.NONE.call(() -> {
        world.runFor(durationMs);
        return this;
      });
      return;
    }
    own.wakeMs = world.nowMs + durationMs;
    own.code.suspend();
  }

  private boolean canSuspend() {
    return current != null || world.canNest();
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
    userCode(event.order(), "" + event.number(), event.toString());
  }

  /** Precedes and follows each request. */
  void faultPoint() {
    if (canSuspend() && world.injects(Fault.PAUSE, 400)) {
      pausedUntilMs = world.nowMs + world.random.nextLong(3 * Shop.LEASE_MS);
      suspendFor(pausedUntilMs - world.nowMs);
    } else if (canSuspend() && world.injects(Fault.LATENCY, 60)) {
      suspendFor(1);
    } else if (kind != Shop.Kind.PROJECTION
        && started.size() + jobs.size() > 1
        && world.random.nextInt(3) == 0) {

      suspendFor(0);
    }
    isCrashed |= world.injects(Fault.CRASH, 300);
    if (isCrashed) {
      world.trace(() -> name + " has crashed");
      throw new InternalError("the instance has crashed");
    }
  }

  /** Stands for the application's code, which may be slow, or throw and quote its data. */
  void userCode(String order, String input, String data) {
    world.calls++;
    world.require(
        Metadata.current().equals(Shop.metadata(input)),
        "a " + kind + " has " + Metadata.current() + " for the input " + input);
    world.trace(() -> name + " calls " + data);
    world.erasures.delivered(order, data, this);
    world.require(
        running.add(order) || world.mayLoseLease(),
        "two calls for " + order + " overlap in a " + kind);
    ParallelOracle.Call call = world.parallel.began(this, order, input);
    try {
      faultPoint();
      if (canSuspend() && world.injects(Fault.SLOW_CODE, 25)) {
        beSlow(order);
      } else if (kind != Shop.Kind.PROJECTION && world.injects(Fault.REMOTE_CALLS, 2)) {
        suspendFor(world.random.nextInt(200));
      } else if (world.parallel.isProbe(call)) {
        suspendFor(ParallelOracle.PROBE_MS);
      }
      faultPoint();
      call.isAbandoned = Thread.currentThread().isInterrupted();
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
      world.parallel.ended(call);
    }
  }

  private void beSlow(String order) {
    long durationMs = world.random.nextLong(3 * Shop.LEASE_MS);
    suspendFor(durationMs);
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
