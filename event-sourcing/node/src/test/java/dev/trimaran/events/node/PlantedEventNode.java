package dev.trimaran.events.node;

import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.base.port.World;
import dev.trimaran.events.core.model.PlantedBug;
import dev.trimaran.raft.node.RaftGroups;
import java.io.IOException;
import java.util.Set;

/** Starts nodes with planted bugs, which cannot be enabled through configuration. */
public final class PlantedEventNode {

  private PlantedEventNode() {}

  /** Like {@link EventNode#start}, but with planted bugs. */
  public static EventNode start(
      RaftGroups groups, World world, EventNodeConfig config, Set<PlantedBug> bugs)
      throws IOException {
    return EventNode.start(groups, world, config, MemoryAccount.forRoles(Purpose.EVENT_DATA), bugs);
  }
}
