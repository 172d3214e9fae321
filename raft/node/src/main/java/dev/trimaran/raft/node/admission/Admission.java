package dev.trimaran.raft.node.admission;

import dev.trimaran.base.Checks;
import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Network;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.raft.core.model.Message;
import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.core.model.View;
import dev.trimaran.raft.node.admission.State.Announcing;
import dev.trimaran.raft.node.admission.State.Checking;
import dev.trimaran.raft.node.admission.State.CreatingId;
import dev.trimaran.raft.node.admission.State.Member;
import dev.trimaran.raft.node.admission.State.Newborn;
import dev.trimaran.raft.node.admission.State.Origin;
import dev.trimaran.raft.node.admission.State.Participating;
import dev.trimaran.raft.node.admission.State.Rejoining;
import dev.trimaran.raft.node.admission.State.ReplacingId;
import dev.trimaran.raft.node.model.LostDirectoryException;
import dev.trimaran.raft.node.model.RemovedByRecoveryException;
import dev.trimaran.raft.node.settings.NodeSettings;
import dev.trimaran.raft.node.storageid.Fence;
import dev.trimaran.raft.node.storageid.MemberFile;
import dev.trimaran.raft.node.storageid.MemberRecord;
import dev.trimaran.raft.node.storageid.MemberState;
import dev.trimaran.raft.node.wire.Frame;
import dev.trimaran.raft.node.wire.FrameCodec;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The state machine that decides whether this node participates in its group, and which frames
 * reach the consensus core. {@link State} has the diagram. The rules, each with the failure that it
 * prevents:
 *
 * <ol>
 *   <li>Reject a frame whose storage ID differs from the recorded one, until a rejoin handshake
 *       replaces the record. Otherwise a node that has lost its directory could vote twice in a
 *       term.
 *   <li>Let a new directory vote without a {@link Barrier} only under the rules of {@link
 *       Founding}, as a first voter of a group whose members have never changed. Otherwise a wiped
 *       voter would pass as new once the peers that knew its earlier directory have been removed.
 *   <li>After a barrier, repeat the handshake until every member has recorded the storage ID, even
 *       after a restart. Ignore rejections of that ID, except during the startup check. Otherwise a
 *       member that was down during the rejoin would stop this node under rule 1.
 *   <li>After a restart, run the {@link OlderCopyCheck} before participating. Otherwise an older
 *       copy, which has the right storage ID, could help to elect a leader that lacks committed
 *       entries.
 *   <li>While no membership change is known, take requests from a node outside the first voters
 *       only after that node has confirmed this node's storage ID. Otherwise the log of a second
 *       group, founded by wiped first voters, would mix with the original log.
 *   <li>As the only voter, stop if another node proves to be a leader. Otherwise a directory other
 *       than the one with which the group grew would keep committing a second history.
 *   <li>After a recovery, reject the former members (see {@link Fence}). Otherwise they could elect
 *       a leader and overwrite the survivor's log.
 *   <li>Send no handshake until a new storage ID is durable. Otherwise the node could crash,
 *       restart with another ID, and be rejected under rule 1.
 *   <li>Start participating only once the member file records it. Otherwise a node could vote,
 *       crash, and restart as a node that has never been admitted.
 * </ol>
 */
public final class Admission {

  /** The number of ticks between handshake attempts. */
  private static final int HANDSHAKE_TICKS = 5;

  /** The number of election timeouts between two searches for the records of removed peers. */
  private static final int CLEANUP_ELECTION_TIMEOUTS = 10;

  /**
   * The parts of the node that this class uses.
   *
   * @param isDirectoryInUse whether another group shows that the data directory was not lost. It
   *     may block, and is called only during construction.
   */
  public record Context(
      Network network,
      FrameCodec codec,
      Randomness randomness,
      Consumer<IOException> stop,
      BooleanSupplier isDirectoryInUse) {}

  private final NodeSettings config;
  private final Context context;
  private final OwnRecord record;
  private final KnownMembers members;
  private final PeerDirectories directories;
  private final Founding founding;
  private final PastPromises promises = new PastPromises();
  private final QuorumLoss quorumLoss;

  /** The peers that have confirmed the current storage ID since this node started. */
  private final Set<NodeId> confirmed = new TreeSet<>();

  /** Changed only by {@link #become}. {@link #check} relates it to the member file. */
  private State state;

  private View view;
  private long ticks;

  /**
   * Creates the admission state for a starting node.
   *
   * @param startState the contents of the member file at startup
   * @param log the Raft state recovered from disk
   */
  public Admission(
      NodeSettings config, MemberRecord startState, View log, MemberFile file, Context context) {
    this.config = config;
    this.context = context;
    this.view = log;
    this.record = new OwnRecord(file, startState);
    this.members = new KnownMembers(config, record, log.configuration());
    this.directories = new PeerDirectories(record);
    boolean isNewGroupInUsedDirectory =
        startState.state() == MemberState.NEWBORN && context.isDirectoryInUse().getAsBoolean();
    this.founding =
        new Founding(config.voters(), config.raft().electionTicks(), isNewGroupInUsedDirectory);
    this.quorumLoss = new QuorumLoss(config);
    this.state =
        switch (startState.state()) {
          case NEWBORN -> new CreatingId();
          case REJOINING -> new Rejoining(new Barrier());
          case REJOINED -> afterStartupCheck(new Announcing());
          case MEMBER ->
              afterStartupCheck(new Member(file.exists() ? Origin.STORED : Origin.RECREATED));
        };
  }

  /** Rule 4. */
  private State afterStartupCheck(Participating next) {
    if (members.peers().isEmpty()) {
      return next;
    }
    long startId = context.randomness().nextLong();
    var check = new OlderCopyCheck(members.peers(), startId, view, config.raft().electionTicks());
    if (members.isOnlyVoter()) {
      check.startTimeout();
    }
    return new Checking(check, next);
  }

  /**
   * Writes the member file, sends the first handshakes and then runs the callback. Called once,
   * before any frame is handled.
   */
  public void start(Runnable callback) {
    if (state instanceof CreatingId && !members.isFirstVoter(config.self())) {
      config.logger().info("this node is not one of the first voters; it waits to be added");
    }
    record.save(
        record.latest(),
        () -> {
          if (state instanceof CreatingId) {
            become(new Newborn());
          }
          sendHandshakes();
          callback.run();
        });
  }

  /** Returns whether a new storage ID is not durable yet, so that no peer may learn it (rule 8). */
  public boolean isStorageIdPending() {
    return state instanceof CreatingId || state instanceof ReplacingId;
  }

  /**
   * Returns whether this node participates in Raft. While it does not, the consensus core receives
   * no clock ticks and therefore never starts an election.
   */
  public boolean participates() {
    return state instanceof Participating;
  }

  /** Returns whether this node has yet to pass a barrier. */
  public boolean isRejoining() {
    return state instanceof ReplacingId || state instanceof Rejoining;
  }

  /**
   * Returns an error message with a remedy if the group has permanently lost its quorum. Otherwise
   * returns null.
   */
  public @Nullable String quorumLoss() {
    return quorumLoss.errorMessage();
  }

  /**
   * Retries a write of the member file that failed because the disk was full. Called periodically.
   */
  public void checkSpace() {
    record.checkSpace();
  }

  /** Replaces a member file that was found to be damaged while the node is running. */
  public void rewriteMemberFile() {
    record.rewrite();
  }

  /** Returns whether this node has no handshakes to repeat, so that its ticks may come late. */
  public boolean isIdle() {
    return state instanceof Member && !members.hasVisitors();
  }

  public void tick() {
    if (isStorageIdPending()) {
      return;
    }
    ticks++;
    members.tick();
    founding.tick();
    quorumLoss.tick(members.configuration(), isRejoining(), view.leader() != null);
    if (state instanceof Checking checking) {
      checking.check().tick();
      if (checking.check().isFinished()) {
        become(checking.next());
      }
    }
    if (state instanceof Announcing && confirmed.containsAll(members.peers())) {
      becomeDurably(new Member(Origin.ANNOUNCED)); // rule 3
    }
    if (ticks % HANDSHAKE_TICKS == 0) {
      sendHandshakes();
      admitFounder();
    }
    if (ticks % ((long) CLEANUP_ELECTION_TIMEOUTS * config.raft().electionTicks()) == 0
        && members.haveChanged()
        && participates()
        && view.leader() != null) {
      directories.dropSilent(node -> !members.configuration().members().contains(node));
      promises.removeIf(node -> directories.storageId(node) == 0);
    }
    check();
  }

  /**
   * Returns whether to accept a frame that carries the given storage ID. Also records the ID if the
   * sender is unknown, or if the frame is a rejoin handshake that announces a new ID.
   */
  public boolean shouldAccept(NodeId from, long storage, Frame frame) {
    Fence fence = record.latest().fence();
    if (fence != null && isFormerMember(fence, from, frame)) {
      reject(from, storage, frame, Frame.Members.RECOVERED);
      return false;
    }
    return switch (directories.onFrame(from, storage)) {
      case SAME -> {
        if (state instanceof Checking checking) {
          checking.check().onFrame(from);
        }
        yield true;
      }
      case PENDING -> false;
      case UNKNOWN -> {
        recordPeer(from, storage, frame);
        yield false;
      }
      case DIFFERENT -> onOtherDirectory(from, storage, frame);
    };
  }

  /** Rule 7. */
  private static boolean isFormerMember(Fence fence, NodeId from, Frame frame) {
    if (frame instanceof Frame.Messages batch) {
      for (Message message : batch.messages()) {
        if (message.term() < fence.term() && isRequest(message)) {
          return true;
        }
      }
    }
    return fence.removed().contains(from);
  }

  /** Rule 1. */
  private boolean onOtherDirectory(NodeId from, long storage, Frame frame) {
    if ((frame instanceof Frame.Handshake handshake && handshake.rejoining()) || isJoining()) {
      recordPeer(from, storage, frame);
      return false;
    } else if (frame instanceof Frame.HandshakeResponse response
        && response.members() == Frame.Members.RECOVERED) {
      return true; // the survivor of a recovery cannot announce its ID to the nodes that it rejects
    } else if (state instanceof Checking && !(frame instanceof Frame.Handshake)) {
      // If this node's directory turns out to be an older copy, the recorded IDs may be outdated
      // too, so do not send a rejection yet.
      return frame instanceof Frame.StartCheckReply response && response.hasLostData();
    }
    reject(from, storage, frame, membersFor(from));
    return false;
  }

  /**
   * Returns whether this node was added after the founding and has not passed its barrier. Such a
   * node does not rely on its records: if the entry that added it was truncated, the members did
   * not announce their new storage IDs to it.
   */
  private boolean isJoining() {
    return !state.stored().participates() && !members.isFirstVoter(config.self());
  }

  private void recordPeer(NodeId from, long storage, Frame frame) {
    promises.removeIf(from::equals);
    directories.record(
        from,
        storage,
        () -> {
          if (frame instanceof Frame.Handshake handshake) {
            onHandshake(from, handshake);
          }
        });
  }

  /** Handles the handshake of a peer whose storage ID is durably recorded. */
  public void onHandshake(NodeId from, Frame.Handshake handshake) {
    if (handshake.rejoining()) {
      quorumLoss.rejoinHandshake(from);
    }
    respond(from, directories.storageId(from), false, membersFor(from));
  }

  /** Handles a peer's response to this node's handshake, or its rejection of another frame. */
  public void onHandshakeResponse(NodeId from, Frame.HandshakeResponse response) {
    if (response.storageId() != record.latest().storageId()) {
      return; // the response refers to a previous storage ID of this node
    } else if (response.refused()) {
      onRejected(from, response.members());
      return;
    }
    confirmed.add(from);
    if (state.stored() == MemberState.NEWBORN
        && (response.members() != Frame.Members.FIRST || isJoining())) {
      becomeDurably(new Rejoining(new Barrier())); // rule 2
    } else {
      founding.onConfirmed(from, response.newborn());
      admitFounder();
    }
  }

  private void onRejected(NodeId from, Frame.Members theirs) {
    if (theirs == Frame.Members.RECOVERED) {
      context.stop().accept(new RemovedByRecoveryException(config.self(), from));
      return;
    }
    boolean isChecking = state instanceof Checking;
    // Rule 3. The only voter could not pass another barrier, so it also continues during the check.
    boolean isAnnouncing =
        state.origin() == Origin.ANNOUNCED && (!isChecking || members.isOnlyVoter());
    if (isAnnouncing || !members.isCurrent(from)) {
      return;
    }
    // Rule 5. A node of a second group must not rejoin by itself, because it would keep its log.
    boolean mayBeSecondGroup =
        state.origin() == Origin.STORED
            && theirs == Frame.Members.CHANGED
            && !members.haveChanged();
    if (!isChecking || mayBeSecondGroup) {
      context.stop().accept(new LostDirectoryException(config.self(), from));
      return;
    }
    config
        .logger()
        .warn(
            "this node has lost its member file: node {} has recorded a different storage ID for"
                + " this node",
            from);
    rejoin();
  }

  /**
   * Responds to the startup check of a peer. The response reports whether the peer has sent this
   * node a vote or an acknowledgment that is missing from the peer's disk.
   */
  public void onStartCheck(NodeId from, Frame.StartCheck startState) {
    Frame.StartCheckReply response =
        new Frame.StartCheckReply(startState.startId(), promises.hasLostData(from, startState));
    context.network().send(from, context.codec().encode(response));
  }

  /** Handles a peer's response to this node's startup check. */
  public void onStartCheckReply(NodeId from, Frame.StartCheckReply response) {
    if (!(state instanceof Checking checking) || !checking.check().onResponse(from, response)) {
      return;
    }
    if (response.hasLostData()) {
      config
          .logger()
          .warn(
              "this node started with an older copy of its data: node {} has received votes or"
                  + " acknowledgments that are missing from this node's disk. This node will not"
                  + " vote until it has caught up with the leader",
              from);
      rejoin();
    } else if (checking.check().isFinished()) {
      become(checking.next());
    }
  }

  /** Makes this node a rejoining node with a new storage ID. The existing log is kept. */
  private void rejoin() {
    become(new ReplacingId());
    confirmed.clear();
    long storage = context.randomness().nextLong() | 1;
    record.save(
        record.latest().rejoining(storage).withPeers(Map.of()),
        () -> {
          become(new Rejoining(new Barrier()));
          context.codec().storageId(storage);
          sendHandshakes();
        });
    directories.drop(_ -> true); // the recorded IDs may be outdated
  }

  /** Returns whether a message may be passed to the core. */
  public boolean shouldDeliver(NodeId from, Message message) {
    quorumLoss.onMessage(from, message);
    promises.onMessage(from, message);
    if (isRequest(message) && !mayTakeRequest(from, message)) {
      return false;
    }
    return state instanceof Rejoining rejoining
        ? shouldDeliverWhileRejoining(rejoining.barrier(), from, message)
        : participates();
  }

  /** Returns whether only a leader or a candidate sends this kind of message. */
  private static boolean isRequest(Message message) {
    return isFromLeader(message) || message instanceof Message.VoteRequest;
  }

  private static boolean isFromLeader(Message message) {
    return message instanceof Message.AppendRequest || message instanceof Message.SnapshotChunk;
  }

  private boolean mayTakeRequest(NodeId from, Message request) {
    if (members.isOnlyVoter() && participates()) {
      // Rule 6. After a change, a former voter may still campaign, or lead in an earlier term.
      boolean hasOtherLeader =
          view.role() == Role.LEADER && isFromLeader(request) && request.term() >= view.term();
      if (hasOtherLeader || !members.haveChanged()) {
        context.stop().accept(new LostDirectoryException(config.self(), from));
        return false;
      }
    }
    if (members.peers().contains(from)) {
      return true;
    }
    members.onVisit(from, request, view.term());
    return !needsConfirmation(from);
  }

  /** Rule 5. */
  private boolean needsConfirmation(NodeId node) {
    return !members.haveChanged() && !members.isFirstVoter(node) && !confirmed.contains(node);
  }

  private boolean shouldDeliverWhileRejoining(Barrier barrier, NodeId from, Message message) {
    if (message instanceof Message.RejoinResponse response) {
      if (barrier.onResponse(from, response) && isJoining()) {
        directories.drop(node -> !node.equals(from));
        confirmed.retainAll(Set.of(from));
      }
      return false;
    } else if (!isFromLeader(message)) {
      return false;
    } else if (barrier.isFrom(from, message.term())) {
      return true;
    }
    List<Message> request = List.of(new Message.RejoinRequest(0));
    context.codec().encode(request).forEach(frame -> context.network().send(from, frame));
    return false;
  }

  /**
   * Follows the log's configuration, and admits this node once it has passed its barrier. Called
   * after each iteration of the event loop.
   */
  @SuppressWarnings("ReferenceEquality") // spares the comparison of three sets in each iteration
  public void observe(View current) {
    boolean passed = state instanceof Rejoining rejoining && rejoining.barrier().isPassed(current);
    if (passed || current.configuration() != view.configuration()) {
      members.follow(current.configuration(), passed || state.stored().participates());
    }
    view = current;
    if (passed) {
      becomeDurably(new Announcing());
    }
  }

  private void admitFounder() {
    if (record.latest().state() == MemberState.NEWBORN && !isJoining() && founding.admits()) {
      becomeDurably(new Member(Origin.NEW)); // rule 2
    }
  }

  /** Enters a state once it is durable (rule 9), unless another state has been chosen meanwhile. */
  private void becomeDurably(State next) {
    MemberState stored = next.stored();
    if (record.latest().state() == stored) {
      return;
    }
    record.save(
        record.latest().with(stored),
        () -> {
          if (record.latest().state() == stored) {
            config.logger().info("member state changed from {} to {}", state.stored(), stored);
            become(next);
            members.follow(view.configuration(), stored.participates());
          }
        });
  }

  private void become(State next) {
    Checks.that(state.leadsTo(next), "the transition is in the state diagram");
    state = next;
  }

  /** Verifies after each tick that the latest content of the member file fits the state. */
  private void check() {
    MemberState latest = record.latest().state();
    boolean isWritingNextState =
        switch (latest) {
          case NEWBORN -> false;
          case REJOINING -> state instanceof Newborn;
          case REJOINED -> state instanceof Rejoining;
          case MEMBER -> state instanceof Newborn || state instanceof Announcing;
        };
    Checks.that(
        latest == state.stored() || isWritingNextState,
        "the member file has the current state or the next one");
  }

  private void sendHandshakes() {
    if (state instanceof Checking checking) {
      OlderCopyCheck check = checking.check();
      for (NodeId peer : check.pendingPeers()) {
        context.network().send(peer, context.codec().encode(check.request()));
      }
    }
    for (NodeId peer : members.peersAndVisitors()) {
      boolean isDue =
          switch (state.stored()) {
            case NEWBORN, REJOINING -> true;
            case REJOINED -> !confirmed.contains(peer);
            case MEMBER -> needsConfirmation(peer);
          };
      if (isDue && !isStorageIdPending()) {
        var handshake = new Frame.Handshake(state.origin() == Origin.ANNOUNCED);
        context.network().send(peer, context.codec().encode(handshake));
      }
    }
  }

  private Frame.Members membersFor(NodeId peer) {
    return members.haveChanged() || !members.isFirstVoter(peer)
        ? Frame.Members.CHANGED
        : Frame.Members.FIRST;
  }

  /** Rejects a frame, unless it is a rejection: two nodes would reject each other without end. */
  private void reject(NodeId to, long storageId, Frame frame, Frame.Members known) {
    if (!(frame instanceof Frame.HandshakeResponse response && response.refused())) {
      respond(to, storageId, true, known);
    }
  }

  private void respond(NodeId to, long storageId, boolean refused, Frame.Members known) {
    var response =
        new Frame.HandshakeResponse(storageId, refused, state.origin() == Origin.NEW, known);
    context.network().send(to, context.codec().encode(response));
  }
}
