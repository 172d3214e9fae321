package dev.trimaran.learn.raft;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Role;
import org.jspecify.annotations.Nullable;

/**
 * A node's role, its current term, and the leader that it knows.
 *
 * @param leader the leader of this term, which may be the node itself, or null if it is unknown
 */
public record Status(Role role, long term, @Nullable NodeId leader) {}
