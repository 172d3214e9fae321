package dev.trimaran.simulation;

import dev.trimaran.base.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * A simulated machine. It has a clock, a disk and at most one running process, called its
 * incarnation. The clock and the disk survive a crash.
 */
final class SimulatedNode {

  final NodeId id;
  final int index;
  final SimulatedClock clock;
  final DiskImage image;
  @Nullable Incarnation incarnation;

  SimulatedNode(NodeId id, int index, SimulationContext context) {
    this.id = id;
    this.index = index;
    this.clock = new SimulatedClock(context.scheduler(), context.random());
    this.image = new DiskImage(context.random().split());
  }
}
