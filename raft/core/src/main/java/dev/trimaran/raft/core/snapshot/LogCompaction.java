package dev.trimaran.raft.core.snapshot;

import dev.trimaran.raft.core.log.RaftLog;
import dev.trimaran.raft.core.model.Effect;
import dev.trimaran.raft.core.model.Input;
import dev.trimaran.raft.core.state.CoreState;

/** Compacts the log after a local snapshot (Raft paper, section 7). */
public final class LogCompaction {

  private LogCompaction() {}

  /** Reporting the latest snapshot again can reduce the number of retained entries. */
  public static void taken(CoreState state, Input.SnapshotTaken taken) {
    RaftLog log = state.log();
    if (taken.meta().index() < log.snapshotIndex()) {
      return; // the node already has a newer snapshot
    }
    long first = log.firstIndex();
    log.compact(taken.meta(), taken.retainFrom(), taken.retainedBytes());
    state.membership().compactUpTo(taken.meta().index());
    if (log.firstIndex() > first && !log.isKept()) {
      state.out().emit(new Effect.CompactLog(log.firstIndex()));
    }
  }
}
