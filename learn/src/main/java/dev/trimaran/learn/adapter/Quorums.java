package dev.trimaran.learn.adapter;

import static java.util.Objects.requireNonNull;

import dev.trimaran.base.NodeId;
import dev.trimaran.learn.parts.Members;
import dev.trimaran.raft.core.membership.ConfigurationCodec;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.EntryKind;
import dev.trimaran.raft.core.model.Restored;
import dev.trimaran.raft.core.model.SnapshotMeta;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Decides which nodes form a quorum. The voters are fixed, unless the learner has supplied {@link
 * Members}, which this class then keeps informed about the log.
 */
final class Quorums {

  private final NodeId self;
  private final Configuration initial;
  private final @Nullable Function<Configuration, Members> factory;
  private @Nullable Members members;

  Quorums(NodeId self, Configuration initial, Restored restored, Parts parts) {
    this.self = self;
    this.initial = initial;
    factory = parts.members;
    SnapshotMeta snapshot = restored.snapshot();
    reset(snapshot == null ? initial : snapshot.configuration());
    restored.entries().stream()
        .filter(entry -> snapshot == null || entry.index() > snapshot.index())
        .forEach(this::appended);
  }

  boolean canChange() {
    return members != null;
  }

  Members members() {
    return requireNonNull(members);
  }

  Configuration current() {
    return members == null ? initial : requireNonNull(members.current(), "current() returned null");
  }

  /** Returns whether this node and {@code others} form a quorum. */
  boolean isQuorumWith(Set<NodeId> others) {
    var nodes = new HashSet<>(others);
    nodes.add(self);
    return isQuorum(nodes);
  }

  boolean isQuorum(Set<NodeId> nodes) {
    return members == null
        ? initial.voters().stream().filter(nodes::contains).count() > initial.voters().size() / 2
        : members.isQuorum(new HashSet<>(nodes));
  }

  boolean mayLead(long commitIndex) {
    return members == null || members.mayLead(self, commitIndex);
  }

  void reset(Configuration committed) {
    members = factory == null ? null : factory.apply(committed);
  }

  void appended(Entry entry) {
    if (members != null && entry.kind() == EntryKind.CONFIGURATION) {
      members.onAppended(entry.index(), ConfigurationCodec.decode(entry.data()));
    }
  }

  void truncated(long index) {
    if (members != null) {
      members.onTruncated(index);
    }
  }
}
