package dev.trimaran.learn.parts;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Configuration;
import java.util.Optional;
import java.util.Set;

/**
 * Changes the members of a cluster with joint consensus (Raft paper, section 6). Your class needs a
 * public constructor that takes the initial {@link Configuration}, which counts as committed at
 * index 0. After a crash or the installation of a snapshot, a new instance is created, and {@link
 * #onAppended} is called for each configuration in the log.
 */
public interface Members {

  /** Returns the configuration that this node uses. */
  Configuration current();

  /** Called when an entry with a configuration has been appended to this node's log. */
  void onAppended(long index, Configuration configuration);

  /** Called when the entry at {@code index} and all later entries have been removed. */
  void onTruncated(long index);

  /** Returns whether these nodes can elect a leader, commit an entry or confirm a read. */
  boolean isQuorum(Set<NodeId> nodes);

  /**
   * Returns the configuration that the leader appends to begin a change, or an empty value if
   * another change is in progress. This method must not change any state.
   *
   * @param target the voters and learners that the cluster should have; never joint
   */
  Optional<Configuration> begin(Configuration target, long commitIndex);

  /**
   * Returns the configuration that the leader appends now to finish a change, if there is one. The
   * leader calls this method after every event. This method must not change any state.
   */
  Optional<Configuration> finish(long commitIndex);

  /** Returns whether a node may start an election or, if it is the leader, remain the leader. */
  boolean mayLead(NodeId node, long commitIndex);
}
