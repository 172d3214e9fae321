package dev.trimaran.learn.adapter;

import static java.util.Objects.requireNonNull;

import dev.trimaran.base.NodeId;
import dev.trimaran.learn.raft.AppendEntries;
import dev.trimaran.learn.raft.AppendReply;
import dev.trimaran.learn.raft.Node;
import dev.trimaran.learn.raft.Raft;
import dev.trimaran.learn.raft.RequestVote;
import dev.trimaran.learn.raft.Status;
import dev.trimaran.learn.raft.VoteReply;
import dev.trimaran.raft.core.log.RaftLog;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.Consensus;
import dev.trimaran.raft.core.model.Effect;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.EntryKind;
import dev.trimaran.raft.core.model.Input;
import dev.trimaran.raft.core.model.MemberChangeException;
import dev.trimaran.raft.core.model.Message;
import dev.trimaran.raft.core.model.Proposal;
import dev.trimaran.raft.core.model.Refusal;
import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.core.model.TimerView;
import dev.trimaran.raft.core.model.View;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Adapts a learner's Raft to the {@link Consensus} interface. Each {@link Input} (such as a message
 * or a timer tick) goes either to the learner's class or to a helper class. The helpers implement
 * features that the course omits, such as snapshots.
 */
final class Adapter implements Consensus {

  private final LabNode node;
  private final Function<Node, Raft> factory;
  private final boolean guarded;
  private final ElectionGuards guards;
  private final ReadRequests reads;
  private final MemberChanges changes;
  private final SnapshotInstall install;
  private Raft raft;
  private Status status;
  private long ticks;

  Adapter(LabNode node, Function<Node, Raft> factory, Parts parts, boolean guarded) {
    this.node = node;
    this.factory = factory;
    this.guarded = guarded;
    guards = new ElectionGuards(node);
    reads = new ReadRequests(node, parts.reads);
    changes = new MemberChanges(node);
    install = new SnapshotInstall(node);
    raft = factory.apply(node);
    status = requireNonNull(raft.status(), "status() returned null");
  }

  @Override
  public List<Effect> step(Input input) {
    dispatch(input);
    return finishStep();
  }

  private List<Effect> finishStep() {
    detectStatusChange();
    if (node.quorums.canChange()) {
      followConfiguration();
    }
    if (node.takeTimerReset()) {
      guards.cancelPreVote();
    }
    reads.flush(status);
    node.write();
    install.flush(status.term());
    List<Entry> committed = install.isInstalling() ? List.of() : node.stored.takeCommitted();
    if (!committed.isEmpty()) {
      node.emit(new Effect.Apply(committed));
    }
    return node.takeEffects();
  }

  @Override
  public List<Effect> changeMembers(View seen, Configuration target) {
    if (!node.quorums.canChange()) {
      throw unsupportedChange();
    }
    changes.begin(seen, target, status);
    updatePeers();
    raft.onNewEntries();
    return finishStep();
  }

  /** Applies the decisions that depend on the learner's membership rules. */
  private void followConfiguration() {
    updatePeers();
    if (status.role() == Role.CANDIDATE && changes.hasWon()) {
      grantAllVotes();
      detectStatusChange();
    }
    if (!isLeader()) {
      return;
    }
    if (changes.advance(status.term())) {
      updatePeers();
      raft.onNewEntries();
    } else if (!node.quorums.mayLead(node.log().commitIndex())) {
      raft.onHeartbeatTimer(); // Announce the commit index before stepping down.
      raft = factory.apply(node);
      detectStatusChange();
    }
  }

  /**
   * Replaces the learner's Raft when the members have changed, because it may rely on a constant
   * list of peers. The new instance continues in the same term, with the same leader.
   */
  private void updatePeers() {
    if (!node.updatePeers()) {
      return;
    }
    NodeId leader = status.leader();
    if (isLeader()) {
      node.replayElection(() -> {
        raft = factory.apply(node);
        raft.onElectionTimeout();
        grantAllVotes();
      });
    } else {
      raft = factory.apply(node);
      if (leader != null) {
        deliver(leader, heartbeat(status.term()));
      }
    }
    detectStatusChange();
  }

  private void grantAllVotes() {
    node.peers().forEach(peer -> raft.onVoteReply(peer, new VoteReply(status.term(), true)));
  }

  /**
   * Stops the node if a production leader changes the members. The learner's Raft would go on
   * counting the old voters, and could elect a second leader.
   */
  private void requireSameMembers(Message message) {
    boolean differs =
        switch (message) {
          case Message.AppendRequest request ->
              request.entries().stream().anyMatch(entry -> entry.kind() == EntryKind.CONFIGURATION);
          case Message.SnapshotChunk chunk ->
              !chunk.meta().configuration().equals(node.quorums.current());
          default -> false;
        };
    if (differs && !node.quorums.canChange()) {
      throw unsupportedChange();
    }
  }

  private static MemberChangeException unsupportedChange() {
    return new MemberChangeException(
        MemberChangeException.Reason.UNSUPPORTED,
        "this node runs the Raft of the course, which cannot change its members; run every node"
            + " with the built-in Raft before adding or removing a member");
  }

  private void dispatch(Input input) {
    switch (input) {
      case Input.Tick _ -> tick();
      case Input.Received i -> {
        requireSameMembers(i.message());
        onMessage(i.from(), i.message());
      }
      case Input.Proposed i -> onProposals(i.proposals());
      case Input.ReadRequested i -> reads.onReadRequested(i.id(), status);
      case Input.TransferRequested i ->
          node.emit(new Effect.TransferEnded(i.id(), transferFailure(i.target())));
      case Input.Persisted i -> node.persisted(i.sequence());
      case Input.Applied i -> node.stored.applied(i.index());
      case Input.SnapshotTaken i -> compact(i);
      case Input.SnapshotChunkRead i -> node.catchUp.chunkRead(i, status.term());
      case Input.SnapshotChunkFailed i -> node.catchUp.chunkFailed(i);
      case Input.SnapshotChunkWritten i -> install.written(i);
      case Input.SnapshotInstalled i -> install.installed(i.meta());
      // These two inputs occur only with a log that is never compacted, which is not supported
      // here.
      case Input.EntriesRead _ -> {}
      case Input.EntriesUnreadable _ -> {}
      case Input.Unreachable _ -> {
        // This optional hint can be ignored.
      }
    }
  }

  /**
   * Returns the reason why a leadership transfer to {@code target} fails, or null if it succeeds. A
   * learner's Raft cannot transfer leadership to another node, so the only successful case is a
   * leader that transfers to itself.
   */
  private @Nullable Refusal transferFailure(NodeId target) {
    if (!isLeader()) {
      return Refusal.NO_LEADER;
    }
    return target.equals(node.self()) ? null : Refusal.TRANSFER_FAILED;
  }

  private boolean isLeader() {
    return status.role() == Role.LEADER;
  }

  private void detectStatusChange() {
    Status now = requireNonNull(raft.status(), "status() returned null");
    if (now.equals(status)) {
      return;
    }
    status = now;
    reads.rejectAll();
    node.catchUp.clear();
    changes.clear();
    node.log().ignoreCommits(isLeader() && node.quorums.canChange());
    node.emit(new Effect.RoleChanged(now.role(), now.term(), now.leader()));
    if (guarded && isLeader()) {
      // Append a no-op entry (Raft paper, section 8). Committing it also commits the entries of
      // earlier terms, and reads cannot be served until then.
      node.log().append(Entry.noop(node.log().lastIndex() + 1, now.term()));
      raft.onNewEntries();
    }
  }

  private void tick() {
    reads.tick();
    node.catchUp.tick();
    if (guards.tick(status) && guarded) {
      // This leader has lost contact with a majority and must step down. Figure 2 of the Raft paper
      // has no rule for that, so replace the learner's instance with a new one, as in a restart.
      raft = factory.apply(node);
      return;
    }
    if (node.tickTimer()) {
      timeout();
    }
    if (++ticks % node.limits.heartbeatTicks() == 0) {
      raft.onHeartbeatTimer();
    }
  }

  private void timeout() {
    if (!canCampaign()) {
      node.resetElectionTimer(node.electionTicks());
    } else if (guarded && !isLeader() && !node.quorums.isQuorumWith(Set.of())) {
      guards.requestPreVotes(status.term());
    } else {
      raft.onElectionTimeout();
    }
  }

  private boolean canCampaign() {
    return !install.isInstalling() && node.quorums.mayLead(node.log().commitIndex());
  }

  private void onMessage(NodeId from, Message message) {
    switch (message) {
      case Message.VoteRequest m when m.pre() -> guards.respondToPreVote(from, m, status);
      case Message.VoteRequest m -> vote(from, m);
      case Message.VoteResponse m when m.pre() -> onPreVoteResponse(from, m);
      case Message.VoteResponse m -> onVoteResponse(from, m);
      case Message.AppendRequest m -> append(from, m);
      case Message.AppendResponse m -> onAppendResponse(from, m);
      case Message.SnapshotChunk m -> chunk(from, m);
      case Message.SnapshotResponse m -> onSnapshotResponse(from, m);
      case Message.TimeoutNow m -> {
        if (m.term() == status.term() && canCampaign()) {
          node.asTransfer(raft::onElectionTimeout);
        }
      }
      case Message.ForwardedProposals m -> appendProposals(from, m.proposals());
      case Message.ProposalsRefused m ->
          node.emit(new Effect.ProposalsRefused(m.ids(), m.why(), m.leader()));
      case Message.ReadIndexRequest m -> reads.onReadIndexRequest(from, m.context(), status);
      case Message.ReadIndexResponse m -> reads.onReadIndexResponse(m);
      case Message.RejoinRequest _ -> {
        changes.forget(from);
        if (isLeader() && node.catchUp.rejoin(from, status.term())) {
          raft.onNewEntries();
        }
      }
      case Message.RejoinResponse _ -> {
        // The enclosing server handles this message before it reaches the adapter.
      }
    }
  }

  private void vote(NodeId from, Message.VoteRequest request) {
    VoteReply reply =
        raft.onRequestVote(
            from, new RequestVote(request.term(), request.lastIndex(), request.lastTerm()));
    requireNonNull(reply, "onRequestVote returned null");
    node.sendDurable(from, new Message.VoteResponse(reply.term(), false, reply.granted()));
  }

  private void onVoteResponse(NodeId from, Message.VoteResponse vote) {
    if (node.quorums.canChange() && vote.granted() && vote.term() == status.term()) {
      changes.recordVote(from);
    } else {
      raft.onVoteReply(from, new VoteReply(vote.term(), vote.granted()));
    }
  }

  private void onPreVoteResponse(NodeId from, Message.VoteResponse vote) {
    if (!vote.granted() && vote.term() > status.term()) {
      raft.onVoteReply(from, new VoteReply(vote.term(), false));
    } else if (vote.granted()
        && vote.term() == status.term() + 1
        && guards.countPreVote(from)
        && canCampaign()) {
      raft.onElectionTimeout();
    }
  }

  private void append(NodeId from, Message.AppendRequest request) {
    AppendReply reply =
        deliver(
            from,
            install.isInstalling() ? heartbeat(request.term()) : withoutCompactedEntries(request));
    long echo = reply.term() == request.term() ? request.readContext() : 0;
    if (reply.success()) {
      node.sendDurable(
          from, new Message.AppendResponse(reply.term(), true, reply.index(), 0, 0, echo));
      return;
    }
    long max = Math.min(request.prevIndex() - 1, node.log().lastIndex());
    long hint = Math.max(0, Math.min(reply.index(), max));
    node.sendDurable(
        from,
        new Message.AppendResponse(
            reply.term(), false, request.prevIndex(), hint, node.log().termAt(hint), echo));
  }

  private AppendReply deliver(NodeId from, AppendEntries request) {
    AppendReply reply =
        requireNonNull(raft.onAppendEntries(from, request), "onAppendEntries returned null");
    if (reply.term() == request.term()) {
      guards.recordLeaderContact();
    }
    return reply;
  }

  private AppendEntries withoutCompactedEntries(Message.AppendRequest request) {
    var whole =
        new AppendEntries(
            request.term(),
            request.prevIndex(),
            request.prevTerm(),
            request.entries(),
            request.leaderCommit());
    return requireNonNull(node.snapshots.trim(whole), "trim returned null");
  }

  private AppendEntries heartbeat(long term) {
    long base = node.stored.snapshotIndex();
    return new AppendEntries(term, base, node.log().termAt(base), List.of(), 0);
  }

  private void onAppendResponse(NodeId from, Message.AppendResponse response) {
    long index = response.success() ? response.matchIndex() : response.hintIndex();
    onAppendReply(from, new AppendReply(response.term(), response.success(), index));
    if (isLeader() && response.term() == status.term()) {
      reads.onHeartbeatAcknowledged(from, response.readContext());
    }
  }

  private void onAppendReply(NodeId from, AppendReply reply) {
    boolean current = isLeader() && reply.term() == status.term();
    if (current && !node.peers().contains(from)) {
      return; // a late reply from a removed member
    }
    if (current) {
      guards.recordFollowerContact(from);
    }
    if (!current || node.catchUp.shouldDeliver(from, reply)) {
      if (current && reply.success()) {
        changes.recordMatch(from, reply.index());
      }
      raft.onAppendReply(from, reply);
    }
  }

  private void chunk(NodeId from, Message.SnapshotChunk chunk) {
    long term = deliver(from, heartbeat(chunk.term())).term();
    if (term == chunk.term()) {
      install.received(from, chunk);
    } else {
      node.sendDurable(from, new Message.SnapshotResponse(term, chunk.meta().index(), 0, false));
    }
  }

  private void onSnapshotResponse(NodeId from, Message.SnapshotResponse response) {
    if (response.term() > status.term()) {
      onAppendReply(from, new AppendReply(response.term(), false, 0));
    } else if (response.term() == status.term()
        && node.catchUp.onSnapshotResponse(from, response)) {
      onAppendReply(from, new AppendReply(response.term(), true, response.snapshotIndex()));
    }
  }

  private void onProposals(List<Proposal> proposals) {
    NodeId leader = status.leader();
    if (isLeader() || leader == null || leader.equals(node.self())) {
      appendProposals(node.self(), proposals);
    } else {
      node.sendNow(leader, new Message.ForwardedProposals(status.term(), proposals));
    }
  }

  private void appendProposals(NodeId origin, List<Proposal> proposals) {
    LabLog log = node.log();
    long max = (long) node.limits.maxBatchEntries() * node.limits.maxInflightMessages();
    if (isLeader() && log.lastIndex() - log.commitIndex() < max) {
      for (Proposal proposal : proposals) {
        log.append(
            new Entry(log.lastIndex() + 1, status.term(), EntryKind.COMMAND, proposal.data()));
      }
      raft.onNewEntries();
      return;
    }
    Refusal reason = isLeader() ? Refusal.OVERLOADED : Refusal.NO_LEADER;
    List<Long> ids = proposals.stream().map(Proposal::id).toList();
    if (origin.equals(node.self())) {
      node.emit(new Effect.ProposalsRefused(ids, reason, status.leader()));
    } else {
      node.sendNow(
          origin, new Message.ProposalsRefused(status.term(), ids, reason, status.leader()));
    }
  }

  private void compact(Input.SnapshotTaken taken) {
    RaftLog log = node.stored;
    long first = log.firstIndex();
    if (taken.meta().index() > log.snapshotIndex()) {
      log.compact(taken.meta(), taken.retainFrom(), taken.retainedBytes());
    }
    if (log.firstIndex() > first) {
      node.emit(new Effect.CompactLog(log.firstIndex()));
    }
  }

  @Override
  public Optional<TimerView> electionTimer() {
    return node.timer();
  }

  @Override
  public View view() {
    RaftLog log = node.stored;
    return new View(
        node.self(),
        status.role(),
        status.term(),
        node.savedVote(),
        status.leader(),
        log.firstIndex(),
        log.snapshotIndex(),
        log.applied(),
        log.committed(),
        log.durable(),
        log.lastIndex(),
        log.lastTerm(),
        node.quorums.current());
  }
}
