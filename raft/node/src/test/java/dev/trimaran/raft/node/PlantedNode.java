package dev.trimaran.raft.node;

import dev.trimaran.base.port.World;
import dev.trimaran.raft.core.model.PlantedBug;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;

/** Starts nodes with planted bugs, which cannot be enabled through configuration. */
public final class PlantedNode {

  private PlantedNode() {}

  /** As {@link RaftGroups#open}. */
  public static RaftGroups openGroups(World world, Duration interval, Set<PlantedBug> bugs) {
    return RaftGroups.open(world, interval, bugs);
  }

  /** Like {@link RaftNode#start}. The factory is responsible for planting bugs in the core. */
  public static RaftNode start(
      World world,
      RaftNodeConfig config,
      StateMachine machine,
      ConsensusFactory consensus,
      Set<PlantedBug> bugs)
      throws IOException {
    return RunningNode.start(world, config, machine, consensus, bugs);
  }
}
