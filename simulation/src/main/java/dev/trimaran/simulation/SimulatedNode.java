package dev.trimaran.simulation;

import dev.trimaran.base.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * A simulated machine. It consists of a clock and a disk, which survive a crash, and the currently
 * running process (the incarnation), if there is one.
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
