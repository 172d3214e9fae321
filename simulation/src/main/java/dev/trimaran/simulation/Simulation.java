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
import java.util.function.BooleanSupplier;

/**
 * A simulated cluster: virtual time, a network and disks with faults on request, and nodes that
 * crash and restart. A run depends only on the seed and the code; {@link #trace} has its hash.
 *
 * <pre>{@code
 * var simulation = new Simulation(seed);
 * var node = start(simulation.world(id));     // runs on simulated ports
 * simulation.afterEveryEvent(invariants::check);
 * simulation.run(Duration.ofSeconds(10));
 * simulation.crash(id);                       // its loops die, unsynced writes may be lost
 * node = start(simulation.world(id));         // restarts with the surviving disk
 * }</pre>
 */
public final class Simulation {

  private final long seed;
  private final Scheduler scheduler = new Scheduler();
  private final Trace trace = new Trace(scheduler);
  private final Failures failures = new Failures();
  private final Map<NodeId, SimulatedNode> nodes = new LinkedHashMap<>();
  private final SeededRandomness harnessRandom;
  private final SimulationContext context;
  private final NetworkFaults networkFaults;
  private Runnable hook = () -> {};
  private long events;

  /** A simulation whose every draw follows from {@code seed}. */
  public Simulation(long seed) {
    this.seed = seed;
    SeededRandomness random = new SeededRandomness(seed);
    this.harnessRandom = random.split();
    Fabric fabric = new Fabric(nodes, scheduler, trace, random.split());
    this.context = new SimulationContext(scheduler, trace, random, fabric, failures);
    this.networkFaults = new NetworkFaults(fabric, this::node, nodes.values());
  }

  /** The seed that replays this run. */
  public long seed() {
    return seed;
  }

  /** Virtual time since the simulation began, in nanoseconds. */
  public long nowNanos() {
    return scheduler.now();
  }

  /** Events that have happened. */
  public long events() {
    return events;
  }

  /** The events so far, and their hash. */
  public Trace trace() {
    return trace;
  }

  /** The loops that threw. */
  public Failures failures() {
    return failures;
  }

  /** Random numbers for the harness, apart from those of the nodes. */
  public Randomness randomness() {
    return harnessRandom;
  }

  /**
   * The world of a node. It is the same until the node crashes; then a new one has whatever the
   * disk has kept.
   */
  public World world(NodeId id) {
    SimulatedNode node = node(id);
    Incarnation incarnation = node.incarnation;
    if (incarnation == null) {
      incarnation = new Incarnation(node, context);
      node.incarnation = incarnation;
      trace.record(id.value(), Trace.Kind.START, 0);
    }
    return incarnation.world;
  }

  /** Whether the node has a world now. */
  public boolean running(NodeId id) {
    return node(id).incarnation != null;
  }

  /**
   * Ends a node as a power failure would: its loops never poll again, its operations never
   * complete, and unsynced data may be lost. Its peers find it unreachable.
   */
  public void crash(NodeId id) {
    SimulatedNode node = node(id);
    if (end(node)) {
      node.image.crash();
    }
  }

  /**
   * Ends a node as SIGKILL would. Its machine keeps running, so the next incarnation reads
   * everything that this one wrote. Unsynced data can still be lost when that one crashes.
   */
  public void kill(NodeId id) {
    SimulatedNode node = node(id);
    if (end(node)) {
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
    incarnation.die();
    for (SimulatedNode peer : nodes.values()) {
      if (peer.incarnation != null && !context.fabric().link(node, peer).cut) {
        context.fabric().hint(peer.incarnation, node);
      }
    }
    return true;
  }

  /** Pauses a node as SIGSTOP would: time passes, and whatever arrives for it waits. */
  public void pause(NodeId id) {
    Incarnation incarnation = node(id).incarnation;
    Checks.argument(incarnation != null, "only a running node can be paused");
    if (incarnation != null && !incarnation.paused()) {
      trace.record(id.value(), Trace.Kind.PAUSE, 0);
      incarnation.pause();
    }
  }

  /**
   * Resumes a paused node, which then handles everything that has waited. Has no effect on any
   * other node.
   */
  public void resume(NodeId id) {
    Incarnation incarnation = node(id).incarnation;
    if (incarnation != null && incarnation.paused()) {
      trace.record(id.value(), Trace.Kind.RESUME, 0);
      incarnation.resume();
    }
  }

  /** Lets a node's clocks run at {@code rate} times true time from now on; 1 is right. */
  public void clockRate(NodeId id, double rate) {
    trace.record(id.value(), Trace.Kind.CLOCK, Double.doubleToLongBits(rate));
    node(id).clock.rate(rate);
  }

  /** Moves a node's wall clock, but not its monotonic clock. */
  public void clockJump(NodeId id, Duration by) {
    trace.record(id.value(), Trace.Kind.CLOCK, by.toMillis());
    node(id).clock.jump(by.toMillis());
  }

  /** Faults of the network. */
  public NetworkFaults network() {
    return networkFaults;
  }

  /** Faults of a node's disk. */
  public DiskFaults disk(NodeId id) {
    return new DiskFaults(node(id), trace);
  }

  /** Runs {@code action} of the harness {@code delay} from now. */
  public void at(Duration delay, Runnable action) {
    ScheduledEvent event =
        token -> {
          trace.record(0, Trace.Kind.ACTION, token);
          action.run();
          return true;
        };
    scheduler.schedule(Durations.nanos(delay), event, events);
  }

  /** Runs {@code newHook} after every event, in place of the one before it; it may throw. */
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

  /** Runs {@code duration} of virtual time. */
  public void run(Duration duration) {
    long end = scheduler.now() + Durations.nanos(duration);
    while (stepUntil(end)) {}
    scheduler.advanceTo(end);
  }

  /**
   * Runs until {@code condition} holds.
   *
   * @return false when it did not within {@code limit}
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

  private boolean stepUntil(long end) {
    while (scheduler.nextTime() <= end && scheduler.nextTime() != Long.MAX_VALUE) {
      if (scheduler.runNext()) {
        events++;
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
