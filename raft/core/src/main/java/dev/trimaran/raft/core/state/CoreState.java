package dev.trimaran.raft.core.state;

import dev.trimaran.base.Checks;
import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.raft.core.log.RaftLog;
import dev.trimaran.raft.core.membership.ConfigurationHistory;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.Effect;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.HardState;
import dev.trimaran.raft.core.model.Message;
import dev.trimaran.raft.core.model.RaftLimits;
import dev.trimaran.raft.core.model.Restored;
import dev.trimaran.raft.core.model.SnapshotMeta;
import dev.trimaran.raft.core.quorum.Quorum;
import dev.trimaran.raft.core.role.Follower;
import dev.trimaran.raft.core.role.Leader;
import dev.trimaran.raft.core.role.RoleState;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The complete Raft state of one node: its term, vote, role, log and membership. It also holds the
 * effects (actions for the caller to perform) that the current step has produced so far. A step is
 * the processing of one input.
 *
 * <p>The only subclass is {@code planted.BuggyState}, which tests and the course use.
 */
public class CoreState {

  private final NodeId self;
  private final RaftLimits limits;
  private final Randomness randomness;
  private final RaftLog log;
  private final ConfigurationHistory membership;
  private final EffectQueue out;
  private final IncomingSnapshot incomingSnapshot = new IncomingSnapshot();
  private long term;
  private @Nullable NodeId vote;
  private boolean hardStateChanged;
  private long hardStateSequence;
  private RoleState role;
  private @Nullable PendingTransfer transfer;
  private long readContext;

  public CoreState(
      NodeId self,
      RaftLimits limits,
      Configuration initial,
      Restored restored,
      Randomness randomness) {
    this.self = self;
    this.limits = limits;
    this.randomness = randomness;
    term = restored.hardState().term();
    vote = restored.hardState().vote();
    log = new RaftLog(restored);
    SnapshotMeta snapshot = restored.snapshot();
    membership =
        new ConfigurationHistory(
            log.snapshotIndex(), snapshot == null ? initial : snapshot.configuration());
    for (long index = log.snapshotIndex() + 1; index <= log.lastIndex(); index++) {
      membership.appended(log.entry(index));
    }
    Checks.that(
        term >= log.lastTerm(),
        "the current term must be at least the log's last term",
        term,
        log.lastTerm());
    out = new EffectQueue(self);
    // Start at a random value, so that a late response to a read request from before a restart
    // cannot match a new request.
    readContext = randomness.nextLong();
    role = new Follower(null, isOnlyVoter() ? 1 : randomTimeout());
  }

  /**
   * Returns whether this node is the only voter, in which case it starts an election on its first
   * tick.
   */
  private boolean isOnlyVoter() {
    Configuration current = membership.current();
    return !current.joint() && current.voters().equals(Set.of(self));
  }

  public NodeId self() {
    return self;
  }

  public RaftLimits limits() {
    return limits;
  }

  public RaftLog log() {
    return log;
  }

  public ConfigurationHistory membership() {
    return membership;
  }

  public Quorum quorum() {
    return membership.quorum();
  }

  /** Returns whether this node knows that its current configuration is committed. */
  public boolean isConfigurationCommitted() {
    return membership.index() <= log.knownCommit();
  }

  /** Returns whether this node was a voter until a configuration that may still be uncommitted. */
  public boolean wasVoterBeforeUncommittedChange() {
    return !isConfigurationCommitted() && membership.previous().isVoter(self);
  }

  /** Returns whether a candidate's log is at least as up to date as this node's (section 5.4.1). */
  public boolean isCandidateUpToDate(Message.VoteRequest request) {
    return log.isUpToDate(request.lastIndex(), request.lastTerm());
  }

  public EffectQueue out() {
    return out;
  }

  public IncomingSnapshot incomingSnapshot() {
    return incomingSnapshot;
  }

  public long term() {
    return term;
  }

  public @Nullable NodeId vote() {
    return vote;
  }

  public RoleState role() {
    return role;
  }

  protected void role(RoleState newRole) {
    role = newRole;
  }

  /** Returns the leader state, or null if this node is not the leader. */
  public @Nullable Leader leaderState() {
    return role instanceof Leader leader ? leader : null;
  }

  public @Nullable PendingTransfer transfer() {
    return transfer;
  }

  public void transfer(@Nullable PendingTransfer newTransfer) {
    transfer = newTransfer;
  }

  /**
   * Returns a random election timeout in {@code [electionTicks, 2 * electionTicks)}. Randomization
   * makes split votes rare (Raft paper, section 5.2).
   */
  public int randomTimeout() {
    long ticks = (long) limits.electionTicks() + randomness.nextInt(limits.electionTicks());
    return (int) Math.min(ticks, Integer.MAX_VALUE);
  }

  /**
   * Returns a short election timeout, which a follower uses after losing its connection to the
   * leader. The timeout is random so that followers rarely start elections at the same time.
   */
  public int randomShortTimeout() {
    return 1 + randomness.nextInt(2 * limits.heartbeatTicks());
  }

  /**
   * Returns a new ID for a read index request to the leader. IDs start at a random 64-bit value, so
   * in practice they do not repeat even across restarts.
   */
  public long nextReadContext() {
    return ++readContext;
  }

  /** Advances to a higher term and clears the vote. */
  void enterTerm(long newTerm) {
    Checks.that(newTerm > term, "the term must increase", newTerm, term);
    term = newTerm;
    vote = null;
    hardStateChanged = true;
  }

  /** Records this node's vote for the current term. */
  public void voteFor(NodeId candidate) {
    Checks.that(vote == null || vote.equals(candidate), "a node must vote at most once per term");
    if (vote == null) {
      vote = candidate;
      hardStateChanged = true;
    }
  }

  /** Breaks the rule of one vote per term. Only a planted bug calls this method. */
  protected void clearVote() {
    vote = null;
  }

  public void append(Entry entry) {
    log.append(entry);
    membership.appended(entry);
  }

  public void truncateFrom(long index) {
    log.truncateFrom(index);
    membership.truncatedFrom(index);
  }

  /** Replaces the log and the configuration with those of an installed snapshot. */
  public void resetTo(SnapshotMeta snapshot) {
    log.reset(snapshot);
    membership.reset(snapshot.index(), snapshot.configuration());
  }

  /**
   * Sends a message once the current term, vote and log are durable. If the message were sent
   * earlier, a crash could make the node forget a vote or an entry that it has already confirmed to
   * another node (Raft paper, figure 2).
   */
  public void sendWhenDurable(NodeId to, Message message) {
    boolean unissued = hardStateChanged || log.hasUnsubmittedEntries();
    out.sendAfter(unissued ? out.lastIssuedSequence() + 1 : out.lastIssuedSequence(), to, message);
  }

  /** Sends a message once the current term is durable, without waiting for pending log entries. */
  public void sendWhenTermDurable(NodeId to, Message message) {
    if (hardStateChanged) {
      sendWhenDurable(to, message);
    } else {
      out.sendAfter(hardStateSequence, to, message);
    }
  }

  /** Emits a single disk write for all changes made in this step, if there are any. */
  public void issueWrite() {
    if (!hardStateChanged && !log.hasUnsubmittedEntries()) {
      return;
    }
    long sequence = out.issueNext();
    HardState hardState = hardStateChanged ? new HardState(term, vote) : null;
    if (hardStateChanged) {
      hardStateSequence = sequence;
    }
    hardStateChanged = false;
    out.emit(new Effect.Persist(sequence, hardState, log.issue(sequence)));
  }

  public void onPersisted(long sequence) {
    log.persisted(sequence);
    out.onPersisted(sequence, term);
  }

  /** Checks the invariants of the state; called after every input. */
  public void check() {
    Checks.that(
        term >= log.lastTerm(),
        "the current term must be at least the log's last term",
        term,
        log.lastTerm());
    log.check();
    membership.check(log.lastIndex());
    if (role instanceof Leader leader) {
      leader.check();
    }
  }

  public List<Effect> takeEffects() {
    return out.take();
  }
}
