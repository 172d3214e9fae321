package dev.trimaran.raft.node.requests;

import dev.trimaran.base.port.World;
import dev.trimaran.raft.core.model.PlantedBug;
import dev.trimaran.raft.node.settings.NodeSettings;
import java.util.Set;

/** The objects that the parts of one node share. */
public record NodeContext(
    World world,
    NodeSettings config,
    Set<PlantedBug> bugs,
    Inbox<Event> inbox,
    Proposals proposals,
    Reads reads,
    Failures failures) {}
