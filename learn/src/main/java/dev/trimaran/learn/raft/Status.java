package dev.trimaran.learn.raft;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Role;
import org.jspecify.annotations.Nullable;

/**
 * What a node believes.
 *
 * @param leader the leader of this term, which may be the node itself; null when it knows none
 */
public record Status(Role role, long term, @Nullable NodeId leader) {}
