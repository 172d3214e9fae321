package dev.trimaran.simulation;

import dev.trimaran.base.port.World;
import java.util.ArrayList;
import java.util.List;

/** One process of a simulated node, from the time it starts until it crashes or is killed. */
final class Incarnation {

  private record Deferred(ScheduledEvent event, long token) {}

  private final Scheduler scheduler;
  private final List<Deferred> deferred = new ArrayList<>();
  private boolean isAlive = true;
  private boolean paused;

  final SimulatedNode node;
  final SimulatedNetwork network;
  final SimulatedDisk disk;
  final World world;

  Incarnation(SimulatedNode node, SimulationContext context) {
    this.node = node;
    this.scheduler = context.scheduler();
    this.network = new SimulatedNetwork(this, context.fabric());
    this.disk = new SimulatedDisk(this, context);
    this.world =
        new World(
            node.clock, context.random().split(), disk, network, new SimulatedLoops(this, context));
  }

  boolean isAlive() {
    return isAlive;
  }

  boolean paused() {
    return paused;
  }

  /** Schedules an event that belongs to this process. */
  void schedule(long delay, ScheduledEvent event, long token) {
    scheduler.schedule(delay, event, token, this);
  }

  /**
   * Returns whether the event may run now. If the process is paused, the event is deferred. If the
   * process has crashed, the event is dropped.
   */
  boolean accepts(ScheduledEvent event, long token) {
    if (isAlive && paused) {
      deferred.add(new Deferred(event, token));
    }
    return isAlive && !paused;
  }

  void pause() {
    paused = true;
  }

  void resume() {
    paused = false;
    for (Deferred one : deferred) {
      schedule(0, one.event(), one.token());
    }
    deferred.clear();
  }

  void terminate() {
    isAlive = false;
    deferred.clear();
    disk.terminate();
  }
}
