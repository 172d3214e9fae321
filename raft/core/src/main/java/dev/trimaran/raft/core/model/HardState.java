package dev.trimaran.raft.core.model;

import dev.trimaran.base.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * The state that must survive a crash in addition to the log (Raft paper, figure 2, "Persistent
 * state"). Without it, a restarted node could vote twice in one term.
 *
 * @param term the latest term that the node has seen
 * @param vote the candidate for which the node voted in {@code term}, or null
 */
public record HardState(long term, @Nullable NodeId vote) {

  public static final HardState INITIAL = new HardState(0, null);
}
