package dev.trimaran.raft.core.snapshot;

import dev.trimaran.raft.core.log.RaftLog;
import dev.trimaran.raft.core.model.Effect;
import dev.trimaran.raft.core.model.Input;
import dev.trimaran.raft.core.state.CoreState;

/** Compacts the log after a local snapshot (Raft paper, section 7). */
public final class LogCompaction {

  private LogCompaction() {}

  public static void taken(CoreState state, Input.SnapshotTaken taken) {
    RaftLog log = state.log();
    if (taken.meta().index() <= log.snapshotIndex()) {
      return; // the node already has a snapshot that is at least as new
    }
    long first = log.firstIndex();
    log.compact(taken.meta(), taken.retainFrom(), taken.retainedBytes());
    state.membership().compactUpTo(taken.meta().index());
    if (log.firstIndex() > first && !log.isKept()) {
      state.out().emit(new Effect.CompactLog(log.firstIndex()));
    }
  }
}
