package dev.trimaran.raft.core.model;

import dev.trimaran.base.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * The current term and vote, which must be stored durably along with the log (Raft paper, figure 2,
 * "Persistent state"). If they were lost in a crash, a restarted node could vote twice in one term.
 *
 * @param term the latest term that the node has seen
 * @param vote the candidate for which the node voted in {@code term}, or null
 */
public record HardState(long term, @Nullable NodeId vote) {

  public static final HardState INITIAL = new HardState(0, null);
}
