package dev.trimaran.raft.node.storageid;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.membership.ConfigurationCodec;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.EntryKind;
import dev.trimaran.raft.core.model.Restored;
import dev.trimaran.raft.core.model.SnapshotMeta;
import java.util.Set;

/** Reads the membership from a log that was recovered from disk, before the core exists. */
public final class LogConfiguration {

  private LogConfiguration() {}

  /**
   * Returns the configuration in effect at the end of the log. That is the last configuration
   * entry, whether or not it is committed; otherwise the snapshot's configuration; otherwise the
   * first voters.
   */
  public static Configuration latest(Restored log, Set<NodeId> firstVoters) {
    for (Entry entry : log.entries().reversed()) {
      if (entry.kind() == EntryKind.CONFIGURATION) {
        return ConfigurationCodec.decode(entry.data());
      }
    }
    SnapshotMeta snapshot = log.snapshot();
    return snapshot == null ? Configuration.of(firstVoters) : snapshot.configuration();
  }

  /** Returns whether the log shows that the members have changed since the founding. */
  public static boolean hasChanged(Restored log, Set<NodeId> firstVoters) {
    return log.entries().stream().anyMatch(entry -> entry.kind() == EntryKind.CONFIGURATION)
        || !latest(log, firstVoters).equals(Configuration.of(firstVoters));
  }

  /** Returns whether {@code node} forms a quorum without any other node. Learners may exist. */
  public static boolean isOnlyVoter(Configuration configuration, NodeId node) {
    return !configuration.joint() && configuration.voters().equals(Set.of(node));
  }
}
