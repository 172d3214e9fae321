package dev.trimaran.raft.node.storageid;

import dev.trimaran.base.NodeId;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;

/**
 * Separates a recovered group from its former members. A recovery changes the configuration without
 * a quorum, so the former members can still elect a leader of their own. If the survivor accepted
 * that leader's entries, they would replace entries that the survivor has committed.
 *
 * @param term the term of the recovery. Only a former member leads or campaigns in an earlier term,
 *     which also identifies the former members that the survivor never heard of.
 * @param removed the former members that the survivor knew
 */
public record Fence(long term, Set<NodeId> removed) {

  public Fence {
    removed = Collections.unmodifiableSet(new TreeSet<>(removed));
  }
}
