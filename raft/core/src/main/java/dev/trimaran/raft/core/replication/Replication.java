package dev.trimaran.raft.core.replication;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.log.RaftLog;
import dev.trimaran.raft.core.model.Effect;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.Input;
import dev.trimaran.raft.core.model.Message;
import dev.trimaran.raft.core.model.ProgressState;
import dev.trimaran.raft.core.progress.Progress;
import dev.trimaran.raft.core.role.Leader;
import dev.trimaran.raft.core.state.CoreState;
import dev.trimaran.raft.core.state.PendingTransfer;
import dev.trimaran.raft.core.state.Transitions;
import java.util.List;

/**
 * The leader's side of AppendEntries: sends requests and processes the responses (Raft paper,
 * section 5.3).
 */
public final class Replication {

  private Replication() {}

  /**
   * Becomes leader and appends an empty entry. Committing this entry also commits the entries of
   * earlier terms (Raft paper, section 8).
   */
  public static void becomeLeader(CoreState state) {
    Leader leader = Transitions.toLeader(state);
    state.append(Entry.noop(leader.termStartIndex(), state.term()));
  }

  public static void tick(CoreState state) {
    Leader leader = state.leaderState();
    if (leader == null) {
      return;
    }
    if (leader.tickHeartbeat(state.limits().heartbeatTicks())) {
      leader.followers().values().forEach(Progress::heartbeatTick);
      Rejoin.requestConfirmations(state, leader);
      PendingTransfer transfer = state.transfer();
      if (transfer != null) {
        transfer.allowResend();
      }
    }
    if (state.isConfigurationCommitted()) {
      leader.tickRemoved(state.limits().electionTicks());
    }
    int timeout = (int) Math.min(4L * state.limits().heartbeatTicks(), Integer.MAX_VALUE);
    leader
        .followers()
        .forEach((id, progress) -> {
          progress.tickSilence();
          if (progress.snapshotTick(timeout)) {
            requestChunk(state, id, progress);
          }
        });
  }

  /** Handles a response from the current term. */
  public static void onResponse(CoreState state, NodeId from, Message.AppendResponse response) {
    Leader leader = state.leaderState();
    Progress progress = leader == null ? null : leader.follower(from);
    if (progress == null) {
      return;
    }
    progress.markActive();
    RaftLog log = state.log();
    if (!response.success()) {
      long lastPossibleMatch = log.lastPossibleMatchFor(response.hintIndex(), response.hintTerm());
      progress.recordRejection(response.matchIndex(), lastPossibleMatch);
      return;
    }
    if (response.matchIndex() > log.lastIndex()) {
      return; // the follower acknowledged entries that are not in this log
    }
    boolean advanced = progress.recordAcknowledgment(response.matchIndex());
    if (progress.state() == ProgressState.SNAPSHOT
        && canSendFromMemory(log, progress.match() + 1)) {
      progress.becomeProbe(progress.match() + 1); // the snapshot is no longer needed
    }
    if (advanced) {
      CommitRule.advance(state);
    }
  }

  /**
   * Sends each follower the heartbeats and entries that are due. Called after each input has been
   * handled.
   */
  public static void flush(CoreState state) {
    Leader leader = state.leaderState();
    if (leader == null) {
      return;
    }
    boolean heartbeat = leader.takeHeartbeat();
    for (var follower : leader.followers().entrySet()) {
      NodeId to = follower.getKey();
      Progress progress = follower.getValue();
      if (heartbeat) {
        heartbeat(state, leader, to, progress);
      }
      entries(state, leader, to, progress);
      sendCommitIndex(state, leader, to, progress);
    }
  }

  /**
   * Sends a heartbeat, which asserts leadership and lets the leader confirm pending reads.
   *
   * <p>The heartbeat's {@code prevIndex} is normally the match index, so the follower's consistency
   * check always succeeds. However, if the follower has stopped acknowledging requests, {@code
   * prevIndex} is the index of the last entry sent. If a request was lost, the follower then
   * rejects the heartbeat, which makes the leader resend the entries.
   */
  private static void heartbeat(CoreState state, Leader leader, NodeId to, Progress progress) {
    RaftLog log = state.log();
    long prev = progress.match();
    if (progress.isStalled()) {
      prev = progress.next() - 1;
    }
    long prevTerm = log.termAt(prev);
    if (prevTerm == RaftLog.UNKNOWN_TERM && progress.isStalled()) {
      prevTerm = progress.fetchedTerm(prev);
    }
    if (prevTerm == RaftLog.UNKNOWN_TERM) {
      if (progress.isStalled()) {
        progress.becomeProbe(progress.match() + 1); // the last entry sent has been compacted
      }
      prev = 0;
      prevTerm = 0;
    }
    long commit = Math.min(log.knownCommit(), progress.match());
    send(state, leader, to, new Range(prev, prevTerm, List.of(), commit));
    progress.commitSent(Math.min(commit, prev));
  }

  /** The content of one AppendEntries request. */
  private record Range(long prev, long prevTerm, List<Entry> entries, long commit) {}

  private static void entries(CoreState state, Leader leader, NodeId to, Progress progress) {
    RaftLog log = state.log();
    var limits = state.limits();
    while (progress.isReady()) {
      boolean probing = progress.state() == ProgressState.PROBE;
      if (!probing && progress.next() > log.lastIndex()) {
        return;
      }
      if (!canSendFromMemory(log, progress.next())) {
        sendFromDisk(state, to, progress);
        return;
      }
      long prev = progress.next() - 1;
      int max = progress.isEmptyProbe() ? 0 : limits.maxBatchEntries();
      List<Entry> batch = log.batch(progress.next(), max, limits.maxBatchBytes());
      send(state, leader, to, new Range(prev, log.termAt(prev), batch, log.knownCommit()));
      long last = prev + batch.size();
      progress.commitSent(Math.min(log.knownCommit(), last));
      progress.recordSent(last, bytes(batch));
    }
  }

  /**
   * Helps a follower catch up when the next entry that it needs is no longer in memory. The leader
   * reads the entries from disk if the log is never compacted, and sends its snapshot otherwise.
   */
  private static void sendFromDisk(CoreState state, NodeId to, Progress progress) {
    RaftLog log = state.log();
    if (!log.isKept()) {
      progress.becomeSnapshot(log.snapshotIndex());
      requestChunk(state, to, progress);
    } else if (progress.canReadFromDisk()) {
      int max = progress.isEmptyProbe() ? 0 : state.limits().maxBatchEntries();
      progress.startDiskRead();
      state
          .out()
          .emit(
              new Effect.ReadEntries(
                  to, progress.next(), log.snapshotIndex(), max, state.limits().maxBatchBytes()));
    }
  }

  /** Sends entries that were read from disk for a follower. */
  public static void onEntriesRead(CoreState state, Input.EntriesRead read) {
    Leader leader = state.leaderState();
    Progress progress = leader == null ? null : leader.follower(read.to());
    if (leader == null || progress == null || !progress.finishDiskRead(read.from())) {
      return;
    }
    List<Entry> batch = read.entries();
    long prev = read.from() - 1;
    long commit = state.log().knownCommit();
    send(state, leader, read.to(), new Range(prev, read.prevTerm(), batch, commit));
    long last = prev + batch.size();
    progress.commitSent(Math.min(commit, last));
    progress.recordSent(last, bytes(batch));
    progress.recordSentFromDisk(last, batch.isEmpty() ? read.prevTerm() : batch.getLast().term());
  }

  /** Handles a failure to read a follower's entries from disk. */
  public static void onEntriesUnreadable(CoreState state, Input.EntriesUnreadable read) {
    Leader leader = state.leaderState();
    Progress progress = leader == null ? null : leader.follower(read.to());
    if (progress != null) {
      progress.onDiskReadFailed(read.from());
    }
  }

  /**
   * Sends a new commit index without waiting for the next heartbeat, because the follower's clients
   * are waiting for their commands to be applied.
   */
  private static void sendCommitIndex(
      CoreState state, Leader leader, NodeId to, Progress progress) {
    long prev = progress.match();
    long commit = Math.min(state.log().knownCommit(), prev);
    if (progress.state() == ProgressState.REPLICATE && commit > progress.commitSent()) {
      long prevTerm = state.log().termAt(prev);
      if (prevTerm != RaftLog.UNKNOWN_TERM) {
        send(state, leader, to, new Range(prev, prevTerm, List.of(), commit));
        progress.commitSent(commit);
      }
    }
  }

  private static void send(CoreState state, Leader leader, NodeId to, Range range) {
    state
        .out()
        .send(
            to,
            new Message.AppendRequest(
                state.term(),
                range.prev(),
                range.prevTerm(),
                range.entries(),
                range.commit(),
                leader.reads().context()));
  }

  private static boolean canSendFromMemory(RaftLog log, long next) {
    return next >= log.firstIndex() && log.termAt(next - 1) != RaftLog.UNKNOWN_TERM;
  }

  private static void requestChunk(CoreState state, NodeId to, Progress progress) {
    state
        .out()
        .emit(
            new Effect.ReadSnapshotChunk(
                to,
                progress.snapshotIndex(),
                progress.snapshotOffset(),
                state.limits().snapshotChunkBytes()));
  }

  private static long bytes(List<Entry> entries) {
    long bytes = 0;
    for (Entry entry : entries) {
      bytes += entry.data().length;
    }
    return bytes;
  }
}
