package dev.trimaran.simulation;

import dev.trimaran.base.Checks;
import dev.trimaran.base.Durations;
import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.base.port.World;
import dev.trimaran.base.random.SeededRandomness;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * A simulated cluster. It provides virtual time, a network and disks with fault injection, and
 * nodes that can crash and restart. A run depends only on the seed and the code. {@link #trace}
 * provides a hash for comparing two runs.
 *
 * <pre>{@code
 * var simulation = new Simulation(seed);
 * var node = start(simulation.world(id));     // runs in a simulated environment
 * simulation.afterEveryEvent(invariants::check);
 * simulation.run(Duration.ofSeconds(10));
 * simulation.crash(id);                       // its loops stop, unsynced writes may be lost
 * node = start(simulation.world(id));         // restarts with the surviving disk
 * }</pre>
 */
public final class Simulation {

  private static final int[] MAX_JUMPS_MS = {1_000, 60_000, 3_600_000, 172_800_000};

  private final long seed;
  private final Scheduler scheduler = new Scheduler();
  private final Trace trace = new Trace(scheduler);
  private final Failures failures = new Failures();
  private final Map<NodeId, SimulatedNode> nodes = new LinkedHashMap<>();
  private final FaultSchedule faults;
  private final SimulationContext context;
  private final NetworkFaults networkFaults;
  private Runnable hook = () -> {};
  private long events;
  private long maxEvents = Long.MAX_VALUE;

  /** Creates a simulation in which every random choice is derived from {@code seed}. */
  public Simulation(long seed) {
    this.seed = seed;
    SeededRandomness random = new SeededRandomness(seed);
    this.faults = new FaultSchedule(scheduler, random.split());
    Fabric fabric = new Fabric(nodes, scheduler, trace, random.split());
    this.context = new SimulationContext(scheduler, trace, random, fabric, failures);
    this.networkFaults = new NetworkFaults(fabric, this::node, nodes.values(), faults);
  }

  /** Returns the seed that reproduces this run. */
  public long seed() {
    return seed;
  }

  /** Returns the virtual time since the start of the simulation, in nanoseconds. */
  public long nowNanos() {
    return scheduler.now();
  }

  /** Returns the number of events that have run. */
  public long events() {
    return events;
  }

  /** Returns the trace of this run. */
  public Trace trace() {
    return trace;
  }

  /** Returns the exceptions that have stopped event loops. */
  public Failures failures() {
    return failures;
  }

  /** Returns the schedule through which a scenario injects the faults that shrinking may remove. */
  public FaultSchedule faults() {
    return faults;
  }

  /** Returns a random generator for the test harness, independent of the nodes' generators. */
  public Randomness randomness() {
    return faults.randomness;
  }

  /**
   * Returns the environment of a node. If the node is not running, this method starts a new process
   * for it. After a crash, the new process sees the data that survived on the disk.
   */
  public World world(NodeId id) {
    SimulatedNode node = node(id);
    Incarnation incarnation = node.incarnation;
    if (incarnation == null) {
      incarnation = new Incarnation(node, context);
      node.incarnation = incarnation;
      faults.describe("start node " + id);
      trace.record(id.value(), Trace.Kind.START, 0);
    }
    return incarnation.world;
  }

  /** Returns whether the node has been started with {@link #world} and has not crashed since. */
  public boolean running(NodeId id) {
    return node(id).incarnation != null;
  }

  /**
   * Simulates a power failure. The node's event loops stop, its pending operations never complete,
   * and unsynced data may be lost. Its peers are notified that it is unreachable.
   */
  public void crash(NodeId id) {
    SimulatedNode node = node(id);
    if (end(node)) {
      faults.describeFault("crash node " + id);
      node.image.crash();
    }
  }

  /**
   * Simulates SIGKILL. The machine keeps running, so the node's next process can read everything
   * that the killed process wrote. Unsynced data can still be lost in a later {@link #crash}.
   */
  public void kill(NodeId id) {
    SimulatedNode node = node(id);
    if (end(node)) {
      faults.describeFault("kill node " + id);
      node.image.reopen();
    }
  }

  private boolean end(SimulatedNode node) {
    Incarnation incarnation = node.incarnation;
    if (incarnation == null) {
      return false;
    }
    trace.record(node.id.value(), Trace.Kind.CRASH, 0);
    node.incarnation = null;
    incarnation.terminate();
    for (SimulatedNode peer : nodes.values()) {
      if (peer.incarnation != null && !context.fabric().link(node, peer).cut) {
        context.fabric().notifyUnreachable(peer.incarnation, node);
      }
    }
    return true;
  }

  /**
   * Simulates SIGSTOP. Time continues to pass, and the node's events are deferred until it resumes.
   */
  public void pause(NodeId id) {
    Incarnation incarnation = node(id).incarnation;
    Checks.argument(incarnation != null, "only a running node can be paused");
    if (incarnation != null && !incarnation.paused()) {
      faults.describeFault("pause node " + id);
      trace.record(id.value(), Trace.Kind.PAUSE, 0);
      incarnation.pause();
    }
  }

  /**
   * Resumes a paused node, which then handles its deferred events. Does nothing if the node is not
   * paused.
   */
  public void resume(NodeId id) {
    Incarnation incarnation = node(id).incarnation;
    if (incarnation != null && incarnation.paused()) {
      faults.describe("resume node " + id);
      trace.record(id.value(), Trace.Kind.RESUME, 0);
      incarnation.resume();
    }
  }

  /** Makes a node's clocks run at {@code rate} times the true speed. A rate of 1 means no drift. */
  public void clockRate(NodeId id, double rate) {
    faults.describe("set the clock rate of node " + id + " to " + (float) rate);
    trace.record(id.value(), Trace.Kind.CLOCK, Double.doubleToLongBits(rate));
    node(id).clock.rate(rate);
  }

  /** Moves a node's wall clock, but not its monotonic clock. */
  public void clockJump(NodeId id, Duration by) {
    faults.describeFault("move the clock of node " + id + " by " + by.toMillis() + " ms");
    trace.record(id.value(), Trace.Kind.CLOCK, by.toMillis());
    node(id).clock.jump(by.toMillis());
  }

  /**
   * Moves the wall clock forward or backward by up to a second, a minute, an hour or two days. One
   * call in four moves the clocks of all nodes instead of only the given node's.
   */
  public void randomClockJump(NodeId id) {
    var random = new SeededRandomness(randomness().nextLong());
    int maxMs = MAX_JUMPS_MS[random.nextInt(MAX_JUMPS_MS.length)];
    Duration by = Duration.ofMillis(random.nextInt(2 * maxMs) - maxMs);
    (random.nextInt(4) == 0 ? nodes.keySet() : Set.of(id)).forEach(each -> clockJump(each, by));
  }

  /** Returns the fault injector for the network. */
  public NetworkFaults network() {
    return networkFaults;
  }

  /** Returns the fault injector for a node's disk. */
  public DiskFaults disk(NodeId id) {
    return new DiskFaults(node(id), trace, faults);
  }

  /** Schedules a test action to run after {@code delay}. */
  public void at(Duration delay, Runnable action) {
    ScheduledEvent event =
        token -> {
          trace.record(0, Trace.Kind.ACTION, token);
          action.run();
          return true;
        };
    scheduler.schedule(Durations.nanos(delay), event, events);
  }

  /**
   * Sets a hook that runs after every event, replacing any previous hook. The hook may throw to
   * fail the run.
   */
  public void afterEveryEvent(Runnable newHook) {
    hook = newHook;
  }

  /**
   * Runs the next event.
   *
   * @return false when no event is left
   */
  public boolean step() {
    return stepUntil(Long.MAX_VALUE);
  }

  /** Runs the simulation for {@code duration} of virtual time. */
  public void run(Duration duration) {
    long end = scheduler.now() + Durations.nanos(duration);
    while (stepUntil(end)) {}
    scheduler.advanceTo(end);
  }

  /**
   * Runs the simulation until {@code condition} is true.
   *
   * @return false if the condition did not become true within {@code limit}
   */
  public boolean runUntil(BooleanSupplier condition, Duration limit) {
    long end = scheduler.now() + Durations.nanos(limit);
    while (!condition.getAsBoolean()) {
      if (!stepUntil(end)) {
        scheduler.advanceTo(end);
        return condition.getAsBoolean();
      }
    }
    return true;
  }

  void limitEvents(long max) {
    maxEvents = max;
  }

  private boolean stepUntil(long end) {
    while (scheduler.nextTime() <= end && scheduler.nextTime() != Long.MAX_VALUE) {
      if (scheduler.runNext()) {
        events++;
        Checks.that(events <= maxEvents, "the run exceeds its maximum number of events");
        hook.run();
        return true;
      }
    }
    return false;
  }

  private SimulatedNode node(NodeId id) {
    SimulatedNode node = nodes.get(id);
    if (node == null) {
      node = new SimulatedNode(id, nodes.size(), context);
      nodes.put(id, node);
    }
    return node;
  }
}
