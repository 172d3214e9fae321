package dev.trimaran.raft.node.requests;

import dev.trimaran.base.port.World;
import dev.trimaran.raft.node.settings.NodeSettings;

/** The objects that the parts of one node share. */
public record NodeContext(
    World world,
    NodeSettings config,
    Inbox<Event> inbox,
    Proposals proposals,
    Reads reads,
    Failures failures) {}
