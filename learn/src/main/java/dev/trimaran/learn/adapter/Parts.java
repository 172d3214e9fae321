package dev.trimaran.learn.adapter;

import dev.trimaran.learn.parts.CompactedLog;
import dev.trimaran.learn.parts.Members;
import dev.trimaran.learn.parts.ReadLeader;
import dev.trimaran.learn.parts.Reads;
import dev.trimaran.learn.parts.Snapshots;
import dev.trimaran.raft.core.model.Configuration;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The replaceable parts of the adapter. Instances are immutable. */
public final class Parts {

  /** The adapter's own reads and snapshots, without membership changes. */
  public static final Parts BUILT_IN = new Parts(BatchedReads::new, SnapshotRules::new, null);

  final Function<ReadLeader, Reads> reads;
  final Function<CompactedLog, Snapshots> snapshots;
  final @Nullable Function<Configuration, Members> members;

  private Parts(
      Function<ReadLeader, Reads> reads,
      Function<CompactedLog, Snapshots> snapshots,
      @Nullable Function<Configuration, Members> members) {
    this.reads = reads;
    this.snapshots = snapshots;
    this.members = members;
  }

  /** Returns a copy that serves linearizable reads with another implementation. */
  public Parts withReads(Function<ReadLeader, Reads> replacement) {
    return new Parts(replacement, snapshots, members);
  }

  /** Returns a copy that handles compacted logs with another implementation. */
  public Parts withSnapshots(Function<CompactedLog, Snapshots> replacement) {
    return new Parts(reads, replacement, members);
  }

  /** Returns a copy that supports membership changes. */
  public Parts withMembers(Function<Configuration, Members> replacement) {
    return new Parts(reads, snapshots, replacement);
  }
}
