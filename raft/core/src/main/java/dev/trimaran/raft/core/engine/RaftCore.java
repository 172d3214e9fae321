package dev.trimaran.raft.core.engine;

import dev.trimaran.base.Checks;
import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.raft.core.election.LeadershipTransfer;
import dev.trimaran.raft.core.election.Timeouts;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.Consensus;
import dev.trimaran.raft.core.model.Effect;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.Input;
import dev.trimaran.raft.core.model.Message;
import dev.trimaran.raft.core.model.RaftLimits;
import dev.trimaran.raft.core.model.Restored;
import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.core.model.Settings;
import dev.trimaran.raft.core.model.TimerView;
import dev.trimaran.raft.core.model.View;
import dev.trimaran.raft.core.planted.BuggyState;
import dev.trimaran.raft.core.read.FollowerReads;
import dev.trimaran.raft.core.read.LeaderReads;
import dev.trimaran.raft.core.replication.CommitRule;
import dev.trimaran.raft.core.replication.ProposalHandler;
import dev.trimaran.raft.core.replication.Reconfiguration;
import dev.trimaran.raft.core.replication.Replication;
import dev.trimaran.raft.core.role.Candidate;
import dev.trimaran.raft.core.role.Follower;
import dev.trimaran.raft.core.role.Leader;
import dev.trimaran.raft.core.role.PreCandidate;
import dev.trimaran.raft.core.snapshot.LogCompaction;
import dev.trimaran.raft.core.snapshot.SnapshotReceiving;
import dev.trimaran.raft.core.snapshot.SnapshotSending;
import dev.trimaran.raft.core.state.CoreState;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The production implementation of {@link Consensus}. Each call to {@link #step} first updates the
 * node's state according to the input. It then returns the effects, which are the actions that the
 * caller must perform. Typical effects are sending requests to followers, writing to the disk (at
 * most once per step) and applying newly committed entries.
 */
public final class RaftCore implements Consensus, IdleTicks {

  private final CoreState state;
  private Role reportedRole = Role.FOLLOWER;
  private long reportedTerm;
  private @Nullable NodeId reportedLeader;

  public RaftCore(
      NodeId self,
      Configuration initial,
      RaftLimits limits,
      Restored restored,
      Randomness randomness) {
    this(self, initial, new Settings(limits, Set.of()), restored, randomness);
  }

  /**
   * Creates a core with custom settings. The settings may enable deliberate bugs ({@link
   * BuggyState}), which are used to verify that the test suite detects them.
   */
  public RaftCore(
      NodeId self,
      Configuration initial,
      Settings settings,
      Restored restored,
      Randomness randomness) {
    state =
        settings.bugs().isEmpty()
            ? new CoreState(self, settings.limits(), initial, restored, randomness)
            : new BuggyState(self, settings, initial, restored, randomness);
    reportedTerm = state.term();
  }

  @Override
  public List<Effect> step(Input input) {
    dispatch(input);
    Message message = state.out().nextToSelf();
    while (message != null) {
      Dispatch.message(state, state.self(), message);
      message = state.out().nextToSelf();
    }
    flush();
    return state.takeEffects();
  }

  @Override
  public List<Effect> changeMembers(View seen, Configuration target) {
    Reconfiguration.begin(state, seen, target);
    flush();
    return state.takeEffects();
  }

  /**
   * Makes a node in term 0 start its first election within two heartbeat intervals, because a new
   * cluster has no leader to wait for. If the cluster does have a leader, the pre-vote fails and
   * changes nothing. Call this method before the first step.
   */
  public void shortenFirstElectionTimeout() {
    Timeouts.shortenFirst(state);
  }

  private void dispatch(Input input) {
    switch (input) {
      case Input.Tick _ -> tick();
      case Input.Received i -> Dispatch.message(state, i.from(), i.message());
      case Input.Proposed i -> ProposalHandler.onProposed(state, i.proposals());
      case Input.ReadRequested i -> FollowerReads.onReadRequested(state, i.id());
      case Input.TransferRequested i -> LeadershipTransfer.onRequest(state, i);
      case Input.Persisted i -> onPersisted(i.sequence());
      case Input.Applied i -> state.log().applied(i.index());
      case Input.SnapshotTaken i -> LogCompaction.taken(state, i);
      case Input.SnapshotChunkRead i -> SnapshotSending.onChunkRead(state, i);
      case Input.SnapshotChunkFailed i -> SnapshotSending.onChunkFailed(state, i);
      case Input.SnapshotChunkWritten i -> SnapshotReceiving.onChunkWritten(state, i);
      case Input.SnapshotInstalled i -> SnapshotReceiving.installed(state, i.meta());
      case Input.EntriesRead i -> Replication.onEntriesRead(state, i);
      case Input.EntriesUnreadable i -> Replication.onEntriesUnreadable(state, i);
      case Input.Unreachable i -> Timeouts.onUnreachable(state, i.peer());
    }
  }

  private void tick() {
    FollowerReads.tick(state);
    Timeouts.tick(state);
    Replication.tick(state);
  }

  @Override
  public int idleTicks() {
    return Timeouts.idleTicks(state);
  }

  @Override
  public void skipTicks(int count) {
    Checks.that(count <= idleTicks(), "only idle ticks are skipped");
    for (int i = 0; i < count; i++) {
      tick();
    }
  }

  private void onPersisted(long sequence) {
    state.onPersisted(sequence);
    CommitRule.advance(state);
  }

  private void flush() {
    Reconfiguration.leaveJoint(state);
    LeaderReads.flush(state);
    Replication.flush(state);
    Reconfiguration.stepDownIfDemoted(state);
    FollowerReads.flush(state);
    LeadershipTransfer.flush(state);
    SnapshotReceiving.flush(state);
    state.issueWrite();
    apply();
    reportRoleChange();
    state.check();
  }

  private void apply() {
    if (state.incomingSnapshot().isInstalling()) {
      return; // no entries are applied while a snapshot is being installed
    }
    List<Entry> committed = state.log().takeCommitted();
    if (!committed.isEmpty()) {
      state.out().emit(new Effect.Apply(committed));
    }
  }

  private void reportRoleChange() {
    Role role = state.role().role();
    NodeId leader = state.role().leader();
    if (role != reportedRole
        || state.term() != reportedTerm
        || !Objects.equals(leader, reportedLeader)) {
      reportedRole = role;
      reportedTerm = state.term();
      reportedLeader = leader;
      state.out().emit(new Effect.RoleChanged(role, reportedTerm, leader));
    }
  }

  @Override
  public Optional<TimerView> electionTimer() {
    return switch (state.role()) {
      case Follower follower -> Optional.of(follower.timer().view());
      case PreCandidate pre -> Optional.of(pre.timer().view());
      case Candidate candidate -> Optional.of(candidate.timer().view());
      case Leader _ -> Optional.empty();
    };
  }

  @Override
  public View view() {
    var log = state.log();
    return new View(
        state.self(),
        state.role().role(),
        state.term(),
        state.vote(),
        state.role().leader(),
        log.firstIndex(),
        log.snapshotIndex(),
        log.applied(),
        log.committed(),
        log.durable(),
        log.lastIndex(),
        log.lastTerm(),
        state.membership().current(),
        state.role() instanceof Leader leader ? leader.progress() : List.of());
  }
}
