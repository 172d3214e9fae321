package dev.trimaran.learn.adapter;

import dev.trimaran.base.Checks;
import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.learn.parts.Snapshots;
import dev.trimaran.learn.raft.AppendEntries;
import dev.trimaran.learn.raft.Node;
import dev.trimaran.learn.raft.RequestVote;
import dev.trimaran.raft.core.log.RaftLog;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.Effect;
import dev.trimaran.raft.core.model.HardState;
import dev.trimaran.raft.core.model.Message;
import dev.trimaran.raft.core.model.RaftLimits;
import dev.trimaran.raft.core.model.Restored;
import dev.trimaran.raft.core.model.TimerView;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Implements the {@link Node} that the learner's code calls, and converts each call into an {@link
 * Effect}, which is an instruction for the surrounding server or simulator. Disk writes appear
 * synchronous to the learner, because each message is held here until all earlier writes are
 * durable.
 */
final class LabNode implements Node {

  /**
   * The maximum number of messages that the learner's code may send while handling one event.
   * Exceeding it indicates an endless loop.
   */
  private static final int MAX_MESSAGES_PER_INPUT = 100_000;

  private record HeldMessage(long sequence, Effect.Send send) {}

  final RaftLog stored;
  final RaftLimits limits;
  final Quorums quorums;
  final Snapshots snapshots;
  final Randomness randomness;
  final CatchUp catchUp = new CatchUp(this);

  /** The latest round of heartbeats for reads. Every AppendEntries request carries it. */
  long readRound;

  private final NodeId self;
  private final LabLog log;
  private final ArrayDeque<HeldMessage> held = new ArrayDeque<>();
  private List<Effect> effects = new ArrayList<>();
  private List<NodeId> peers;
  private HardState saved;
  private boolean hasUnsavedState;
  private long issued;
  private long durable;
  private int sent;
  private int timer;
  private int timeout;
  private boolean timerWasReset;
  private boolean transfer;
  private boolean replaying;

  LabNode(
      NodeId self,
      Configuration configuration,
      RaftLimits limits,
      Restored restored,
      Randomness randomness,
      Parts parts) {
    this.self = self;
    this.limits = limits;
    this.randomness = randomness;
    quorums = new Quorums(self, configuration, restored, parts);
    peers = otherMembers();
    stored = new RaftLog(restored);
    log = new LabLog(stored, limits, quorums);
    snapshots = parts.snapshots.apply(log);
    saved = restored.hardState();
  }

  private List<NodeId> otherMembers() {
    Configuration current = quorums.current();
    return (quorums.canChange() ? current.members() : current.voters())
        .stream().filter(id -> !id.equals(self)).toList();
  }

  /** Adopts the members of the current configuration, and returns whether they have changed. */
  boolean updatePeers() {
    List<NodeId> before = peers;
    peers = otherMembers();
    return !peers.equals(before);
  }

  /**
   * Runs an election that this node has already won, so that a new instance of the learner's Raft
   * becomes the leader of the current term. No vote request leaves the node, and the earlier term
   * never reaches the disk.
   */
  void replayElection(Runnable election) {
    HardState won = saved;
    saved = new HardState(won.term() - 1, null);
    replaying = true;
    election.run();
    replaying = false;
    saved = won;
  }

  @Override
  public NodeId self() {
    return self;
  }

  @Override
  public List<NodeId> peers() {
    return peers;
  }

  @Override
  public int majority() {
    return (peers.size() + 1) / 2 + 1;
  }

  @Override
  public long savedTerm() {
    return saved.term();
  }

  @Override
  public @Nullable NodeId savedVote() {
    return saved.vote();
  }

  @Override
  public void save(long term, @Nullable NodeId votedFor) {
    var state = new HardState(term, votedFor);
    hasUnsavedState |= !state.equals(saved);
    saved = state;
  }

  @Override
  public LabLog log() {
    return log;
  }

  @Override
  public void send(NodeId to, RequestVote request) {
    if (replaying) {
      return;
    }
    sendDurable(
        peer(to),
        new Message.VoteRequest(
            request.term(), false, transfer, request.lastLogIndex(), request.lastLogTerm()));
  }

  @Override
  public void send(NodeId to, AppendEntries request) {
    if (!replaying) {
      catchUp.send(peer(to), request);
    }
  }

  private NodeId peer(NodeId to) {
    if (!peers.contains(to)) {
      throw new IllegalArgumentException("cannot send to node " + to + ", which is not in peers()");
    }
    return to;
  }

  @Override
  public int electionTicks() {
    return limits.electionTicks();
  }

  @Override
  public int random(int bound) {
    return randomness.nextInt(bound);
  }

  @Override
  public void resetElectionTimer(int ticks) {
    Checks.argument(ticks > 0, "an election timeout must be at least one tick");
    timer = ticks;
    timeout = ticks;
    timerWasReset = true;
  }

  Optional<TimerView> timer() {
    return timer > 0 ? Optional.of(new TimerView(timer, timeout)) : Optional.empty();
  }

  /** Advances the election timer by one tick, and returns whether the timer has just expired. */
  boolean tickTimer() {
    return timer > 0 && --timer == 0;
  }

  /** Returns whether the election timer has been reset since the last call to this method. */
  boolean takeTimerReset() {
    boolean wasReset = timerWasReset;
    timerWasReset = false;
    return wasReset;
  }

  /**
   * Runs an election that is marked as a leadership transfer. Voters respond to such an election
   * even if they have recently heard from a leader.
   */
  void asTransfer(Runnable election) {
    transfer = true;
    election.run();
    transfer = false;
  }

  void emit(Effect effect) {
    effects.add(effect);
  }

  /** Sends a message that does not depend on any durable state. */
  void sendNow(NodeId to, Message message) {
    emit(new Effect.Send(to, message));
  }

  void sendDurable(NodeId to, Message message) {
    if (++sent > MAX_MESSAGES_PER_INPUT) {
      throw new IllegalStateException(
          "more than " + MAX_MESSAGES_PER_INPUT + " messages in one call");
    }
    write();
    if (issued == durable) {
      sendNow(to, message);
    } else {
      held.add(new HeldMessage(issued, new Effect.Send(to, message)));
    }
  }

  /** Requests a disk write if the term, the vote or the log has changed since the last write. */
  void write() {
    if (hasUnsavedState || stored.hasUnsubmittedEntries()) {
      issued++;
      emit(new Effect.Persist(issued, hasUnsavedState ? saved : null, stored.issue(issued)));
      hasUnsavedState = false;
    }
  }

  /**
   * Sends the messages that were waiting for the writes up to {@code sequence} to become durable.
   * Messages from an earlier term are dropped.
   */
  void persisted(long sequence) {
    stored.persisted(sequence);
    durable = sequence;
    while (!held.isEmpty() && held.getFirst().sequence() <= sequence) {
      Effect.Send send = held.removeFirst().send();
      if (send.message().term() >= saved.term()) {
        emit(send);
      }
    }
  }

  List<Effect> takeEffects() {
    sent = 0;
    if (effects.isEmpty()) {
      return List.of();
    }
    List<Effect> taken = effects;
    effects = new ArrayList<>();
    return taken;
  }
}
