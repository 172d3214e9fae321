package dev.trimaran.raft.node.admission;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Network;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.raft.core.model.Message;
import dev.trimaran.raft.core.model.View;
import dev.trimaran.raft.node.logging.GroupLog;
import dev.trimaran.raft.node.member.MemberFile;
import dev.trimaran.raft.node.member.MemberRecord;
import dev.trimaran.raft.node.member.MemberState;
import dev.trimaran.raft.node.model.LostDirectoryException;
import dev.trimaran.raft.node.settings.NodeSettings;
import dev.trimaran.raft.node.wire.Frame;
import dev.trimaran.raft.node.wire.FrameCodec;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a node may participate in its Raft group, in order to protect the group from
 * nodes that have lost data. Raft assumes that a node never forgets a vote or an acknowledgment.
 * That assumption is violated if the node's data directory is deleted or restored from a backup.
 * This class runs on the node's main event loop and is the first to inspect every incoming network
 * message (frame).
 *
 * <p><b>Storage IDs.</b> Each data directory has a random storage ID, which the node sends with
 * every frame. A node records the storage ID of each peer in its {@link MemberFile}, and drops the
 * peer's frames until that record is durable. If a later frame has a different storage ID, the peer
 * has lost its directory, and the frame is rejected. The peer can replace its recorded ID only by
 * announcing that it is rejoining (see below).
 *
 * <p><b>New nodes.</b> A node that starts with an empty directory sends a handshake to all voters.
 * If a voter has recorded a different storage ID for the node, it rejects the handshake, and the
 * node stops with an error. Otherwise, the node starts to participate in Raft as soon as one of two
 * rules admits it:
 *
 * <ol>
 *   <li>Enough other voters have recorded the new storage ID to form a majority of the group
 *       without this node. (In a group of two, the other voter is enough.) If the node had
 *       participated before with another directory, a majority would know its old ID. The two
 *       majorities overlap, so at least one voter would have rejected the new ID.
 *   <li>An election timeout has passed without a rejection, and a majority of the voters (counting
 *       this node) started with empty directories. Either the whole group is new, or a majority has
 *       lost its data, which Raft cannot survive anyway. This rule lets a new group start before
 *       all of its nodes are up.
 * </ol>
 *
 * <p>The second rule can admit a node that it should not. In a group of three, this happens if one
 * voter has never contacted any other node, a second voter has lost its directory, and a network
 * partition separates both from the third voter.
 *
 * <p><b>Rejoining nodes.</b> A node that is known to have lost data is <em>rejoining</em>: it takes
 * a new storage ID and receives the log, but does not vote. The node reports its data loss to the
 * leader, which appends an empty entry called the <em>barrier</em> and replies with its index. The
 * node accepts entries only from that leader in that term. If the leader changes, the node requests
 * a new barrier. The node is readmitted once it has stored the barrier and knows that the barrier
 * is committed. {@link dev.trimaran.raft.core.replication.Rejoin} explains why readmission is then
 * safe.
 *
 * <p>Some peers may be down during a rejoin. The node therefore repeats its handshake until every
 * peer has recorded the new storage ID, even after readmission or a restart. A peer that has not
 * yet received the handshake rejects every frame with the new ID, so the node ignores rejections,
 * except during the startup check.
 *
 * <p><b>The startup check.</b> When an existing member starts, it checks whether its directory was
 * restored from an older copy. It asks each peer whether the peer has received a vote or an
 * acknowledgment from it that is missing from its disk. If so, or if a peer has recorded a
 * different storage ID for it, the member becomes a rejoining node.
 */
public final class Admission {

  /** The number of ticks between handshake attempts. */
  private static final int HANDSHAKE_TICKS = 5;

  /**
   * The leader that accepted this node's rejoin request, its term, and the index of the barrier
   * entry.
   */
  private record RejoinGrant(NodeId leader, long term, long barrier) {}

  /** The parts of the node that this class uses. */
  public record Context(
      Network network, FrameCodec codec, Randomness randomness, Consumer<IOException> stop) {}

  private final NodeId self;
  private final Set<NodeId> otherVoters;
  private final GroupLog logger;
  private final int electionTicks;
  private final MemberFile file;
  private final Context context;
  private final Map<NodeId, Long> durablePeerIds;
  private final Set<NodeId> confirmedPeers = new HashSet<>();
  private final Set<NodeId> newPeers = new HashSet<>();
  private final boolean startedAsNew;
  private boolean rejoinedSinceStart;
  private final PastPromises promises = new PastPromises();
  private final QuorumLoss quorumLoss;
  private boolean leaderKnown;
  private MemberRecord memberRecord;
  private MemberState memberState;
  private boolean hasStarted;
  private boolean promoting;
  private boolean storageIdDurable = true;
  private @Nullable RejoinGrant rejoinGrant;

  /**
   * The startup check, which detects whether the data directory was restored from an older copy.
   * Null if the check has finished or is not needed.
   */
  private @Nullable OlderCopyCheck olderCopyCheck;

  private int ticks;

  /**
   * Creates the admission state for a starting node.
   *
   * @param startState the contents of the member file at startup
   * @param log the Raft state recovered from disk
   */
  public Admission(
      NodeSettings config, MemberRecord startState, View log, MemberFile file, Context context) {
    this.self = config.self();
    this.logger = config.logger();
    this.otherVoters = new TreeSet<>(config.voters());
    otherVoters.remove(self);
    this.electionTicks = config.raft().electionTicks();
    this.file = file;
    this.context = context;
    this.memberRecord = startState;
    this.memberState = startState.state();
    this.durablePeerIds = new HashMap<>(startState.peerStorageIds());
    this.startedAsNew = memberState == MemberState.NEWBORN;
    this.rejoinedSinceStart =
        memberState == MemberState.REJOINING || memberState == MemberState.REJOINED;
    this.quorumLoss = new QuorumLoss(config);
    boolean needsStartCheck =
        memberState.participates() && config.voters().contains(self) && !otherVoters.isEmpty();
    this.olderCopyCheck =
        needsStartCheck
            ? new OlderCopyCheck(otherVoters, context.randomness().nextLong(), log, electionTicks)
            : null;
  }

  /**
   * Writes the member file, sends the first handshakes and then runs the callback. Called once, at
   * startup.
   */
  public void start(Runnable callback) {
    file.save(
        memberRecord,
        () -> {
          hasStarted = true;
          sendHandshakes();
          callback.run();
        });
  }

  /**
   * Returns true while the storage ID of a new directory is not yet durable. Peers must not learn
   * the ID during this time. If the node crashed before the ID was durable, it would restart with a
   * different ID, and peers that had recorded the first ID would reject the node.
   */
  public boolean isStorageIdPending() {
    return memberState == MemberState.NEWBORN && !hasStarted;
  }

  /**
   * Returns whether this node participates in Raft. While it does not, the consensus core receives
   * no clock ticks and therefore never starts an election.
   */
  public boolean participates() {
    return memberState.participates() && olderCopyCheck == null;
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
    file.checkSpace();
  }

  public void tick() {
    if (isStorageIdPending()) {
      return;
    }
    quorumLoss.tick(memberState == MemberState.REJOINING, leaderKnown);
    if (memberState == MemberState.REJOINED
        && olderCopyCheck == null
        && confirmedPeers.size() == otherVoters.size()) {
      promote(MemberState.MEMBER);
    }
    OlderCopyCheck check = olderCopyCheck;
    if (check != null) {
      check.tick();
      olderCopyCheck = check.isFinished() ? null : check;
    }
    if ((memberState != MemberState.MEMBER || olderCopyCheck != null)
        && ++ticks % HANDSHAKE_TICKS == 0) {
      sendHandshakes();
      promoteIfNew();
    }
  }

  /**
   * Returns whether to accept a frame that carries the given storage ID. Also records the ID if the
   * sender is unknown, or if the frame is a rejoin handshake that announces a new ID.
   */
  public boolean shouldAccept(NodeId from, long storage, Frame frame) {
    Long recordedId = memberRecord.peerStorageIds().get(from);
    boolean announcesNewId = frame instanceof Frame.Handshake handshake && handshake.rejoining();
    if (recordedId == null || (recordedId != storage && announcesNewId)) {
      durablePeerIds.remove(from);
      promises.remove(from);
      memberRecord = memberRecord.with(from, storage);
      file.save(memberRecord, () -> onPeerRecorded(from, storage, frame));
      return false;
    }
    Long durableId = durablePeerIds.get(from);
    if (recordedId != storage && olderCopyCheck != null && !(frame instanceof Frame.Handshake)) {
      // The startup check is still running. If this node's directory turns out to be an older copy,
      // the recorded peer IDs may be outdated too, so do not send a rejection yet.
      return frame instanceof Frame.StartCheckReply response && response.hasLostData();
    }
    if (recordedId != storage) {
      handshakeResponse(from, storage, true);
      return false;
    }
    if (durableId != null && olderCopyCheck != null) {
      olderCopyCheck.onFrame();
    }
    return durableId != null;
  }

  /**
   * Starts accepting a peer's frames once its storage ID has been durably recorded. If the frame
   * that introduced the ID was a handshake, this method also answers it.
   */
  private void onPeerRecorded(NodeId from, long storage, Frame frame) {
    if (memberRecord.peerStorageIds().getOrDefault(from, 0L) == storage) {
      durablePeerIds.put(from, storage);
      if (frame instanceof Frame.Handshake handshake) {
        onHandshake(from, handshake);
      }
    }
  }

  /** Handles the handshake of a new or rejoining peer. */
  public void onHandshake(NodeId from, Frame.Handshake handshake) {
    if (!handshake.rejoining() && otherVoters.contains(from)) {
      newPeers.add(from);
      promoteIfNew();
    }
    if (handshake.rejoining() && otherVoters.contains(from)) {
      quorumLoss.rejoinHandshake(from);
    }
    handshakeResponse(from, durablePeerIds.getOrDefault(from, 0L), false);
  }

  /** Handles a peer's response to this node's handshake. */
  public void onHandshakeResponse(NodeId from, Frame.HandshakeResponse handshakeResponse) {
    boolean isForCurrentId =
        handshakeResponse.storageId() == memberRecord.storageId() && otherVoters.contains(from);
    if (!isForCurrentId) {
      return; // the response refers to a previous storage ID of this node
    }
    if (handshakeResponse.refused() && olderCopyCheck != null) {
      logger.warn(
          "this node has lost its member file: node {} has recorded a different storage ID for this"
              + " node",
          from);
      rejoin();
      return;
    }
    if (handshakeResponse.refused() && rejoinedSinceStart) {
      return; // the peer has not seen the handshake yet; it will be resent
    }
    if (handshakeResponse.refused()) {
      context.stop().accept(new LostDirectoryException(self, from));
      return;
    }
    confirmedPeers.add(from);
    if (handshakeResponse.newborn()) {
      newPeers.add(from);
    }
    promoteIfNew();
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
    OlderCopyCheck check = olderCopyCheck;
    Boolean hasLostData = check == null ? null : check.onResponse(from, response);
    if (hasLostData == null || check == null) {
      return;
    }
    if (hasLostData) {
      logger.warn(
          "this node started with an older copy of its data: node {} has received votes or"
              + " acknowledgments that are missing from this node's disk. This node will not vote"
              + " until it has caught up with the leader",
          from);
      rejoin();
    } else if (check.isFinished()) {
      olderCopyCheck = null;
    }
  }

  /** Makes this node a rejoining node with a new storage ID. The existing log is kept. */
  private void rejoin() {
    olderCopyCheck = null;
    rejoinedSinceStart = true;
    memberState = MemberState.REJOINING;
    storageIdDurable = false; // accept nothing until the new storage ID is durable
    confirmedPeers.clear();
    durablePeerIds.clear(); // the recorded peer IDs may be outdated
    long storage = context.randomness().nextLong() | 1;
    memberRecord = new MemberRecord(storage, memberState, Map.of());
    file.save(
        memberRecord,
        () -> {
          storageIdDurable = true;
          context.codec().storageId(storage);
          sendHandshakes();
        });
  }

  /** Returns whether a message may be passed to the core. */
  public boolean shouldDeliver(NodeId from, Message message) {
    quorumLoss.onMessage(from, message);
    promises.onMessage(from, message);
    if (olderCopyCheck != null) {
      return false;
    }
    return switch (memberState) {
      case MEMBER, REJOINED -> true;
      case NEWBORN -> false;
      case REJOINING -> shouldDeliverWhileRejoining(from, message);
    };
  }

  private boolean shouldDeliverWhileRejoining(NodeId from, Message message) {
    if (!storageIdDurable) {
      return false;
    }
    RejoinGrant leader = rejoinGrant;
    boolean isGrantingLeader =
        leader != null && leader.leader().equals(from) && leader.term() == message.term();
    if (message instanceof Message.RejoinResponse response && otherVoters.contains(from)) {
      boolean newer = leader == null || response.term() > leader.term();
      if (newer) {
        rejoinGrant = new RejoinGrant(from, response.term(), response.barrier());
      }
      return false;
    }
    boolean isFromLeader =
        message instanceof Message.AppendRequest || message instanceof Message.SnapshotChunk;
    if (isFromLeader && !isGrantingLeader) {
      List<Message> request = List.of(new Message.RejoinRequest(0));
      context.codec().encode(request).forEach(frame -> context.network().send(from, frame));
    }
    return isFromLeader && isGrantingLeader;
  }

  /**
   * Readmits this node if it is rejoining, has stored its barrier entry and knows that the entry is
   * committed. Called after each iteration of the event loop.
   */
  public void observe(View view) {
    leaderKnown = view.leader() != null;
    RejoinGrant leader = rejoinGrant;
    boolean caughtUp =
        memberState == MemberState.REJOINING
            && leader != null
            && view.term() == leader.term()
            && leader.leader().equals(view.leader())
            && view.committed() >= leader.barrier();
    if (caughtUp) {
      promote(MemberState.REJOINED);
    }
  }

  private void promoteIfNew() {
    int voters = otherVoters.size() + 1;
    int majority = voters / 2 + 1;
    boolean confirmedByMajority = confirmedPeers.size() >= Math.min(majority, otherVoters.size());
    boolean groupIsNew = newPeers.size() + 1 >= majority && ticks >= electionTicks;
    if (memberState == MemberState.NEWBORN && (confirmedByMajority || groupIsNew)) {
      promote(MemberState.MEMBER);
    }
  }

  private void promote(MemberState next) {
    if (promoting) {
      return;
    }
    promoting = true;
    memberRecord = memberRecord.with(next);
    file.save(
        memberRecord,
        () -> {
          logger.info("member state changed from {} to {}", memberState, next);
          memberState = next;
          promoting = false;
        });
  }

  private void sendHandshakes() {
    OlderCopyCheck check = olderCopyCheck;
    if (check != null) {
      check
          .pendingPeers()
          .forEach(other -> context.network().send(other, context.codec().encode(check.request())));
    }
    if (memberState == MemberState.MEMBER) {
      return;
    }
    Frame.Handshake handshake = new Frame.Handshake(rejoinedSinceStart);
    otherVoters.stream()
        .filter(other -> !memberState.participates() || !confirmedPeers.contains(other))
        .forEach(other -> context.network().send(other, context.codec().encode(handshake)));
  }

  private void handshakeResponse(NodeId to, long storageId, boolean refused) {
    Frame.HandshakeResponse handshakeResponse =
        new Frame.HandshakeResponse(storageId, refused, startedAsNew);
    context.network().send(to, context.codec().encode(handshakeResponse));
  }
}
