package dev.trimaran.raft.node;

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
 * Protects the group from nodes that have lost their data. Raft assumes that a node never forgets a
 * vote or an acknowledgment, which is false if its data directory was deleted or restored from a
 * backup. This class runs on the driver's event loop and sees every incoming frame first.
 *
 * <p>Each data directory has a random storage ID, which is sent with every frame. A node durably
 * records the storage ID of each peer. It drops the peer's frames until that record is durable, and
 * always drops frames with a different ID.
 *
 * <p>A node with a new directory sends a handshake to all voters, and sends nothing else until one
 * of two rules admits it:
 *
 * <ol>
 *   <li>A majority of the <em>other</em> voters has recorded its storage ID. Any two such
 *       majorities overlap, so if this voter has participated before, at least one of them knows
 *       its old ID and rejects it.
 *   <li>No voter has rejected it for an election timeout, and a majority of all voters, including
 *       this node, is new. The group itself is then assumed to be new, because Raft cannot survive
 *       the loss of a majority of directories anyway. This rule lets a group start before all its
 *       nodes are up. It is wrong in one case: one voter has never reached another node, a second
 *       voter has lost its directory, and a network partition separates these two from the rest.
 * </ol>
 *
 * <p>A rejoining node receives the log but does not vote. It accepts messages only from a leader
 * that knows about the data loss and has assigned a barrier. This lasts until the node has stored
 * the barrier and learns, in the same term, that it is committed. {@link
 * dev.trimaran.raft.core.replication.Rejoin} explains why that is safe. Because a peer may be down,
 * the node repeats its handshake until all peers know its new storage ID, even after it has been
 * readmitted or restarted. It ignores rejections in the meantime, since a peer rejects all frames
 * that arrive before the handshake.
 *
 * <p>At startup, an existing member asks its peers whether they have seen votes or acknowledgments
 * from it that its disk does not contain. If they have, its directory is an older copy, and it
 * continues as a rejoining node.
 */
final class Admission {

  /** The number of ticks between handshake attempts. */
  private static final int HANDSHAKE_TICKS = 5;

  /** The leader that accepted this node's rejoin request, and the barrier that it assigned. */
  private record Registered(NodeId leader, long term, long barrier) {}

  /** The node services that this class uses. */
  record Context(
      Network network, FrameCodec codec, Randomness randomness, Consumer<IOException> stop) {}

  private final NodeId self;
  private final Set<NodeId> others;
  private final GroupLog logger;
  private final int timeout;
  private final MemberFile file;
  private final Context context;
  private final Map<NodeId, Long> durable;
  private final Set<NodeId> vouching = new HashSet<>();
  private final Set<NodeId> newPeers = new HashSet<>();
  private final boolean newInThisIncarnation;
  private boolean rejoinsInThisIncarnation;
  private final PastPromises promises = new PastPromises();
  private final QuorumLoss quorumLoss;
  private boolean leaderKnown;
  private MemberRecord content;
  private MemberState memberState;
  private boolean hasStarted;
  private boolean promoting;
  private boolean storageIdDurable = true;
  private @Nullable Registered registered;

  /** Null once the node knows that its directory is not an older copy. */
  private @Nullable OlderCopyCheck olderCopyCheck;

  private int ticks;

  /**
   * Creates the admission state for a starting node.
   *
   * @param log the Raft state recovered from disk
   */
  Admission(RaftNodeConfig config, MemberRecord found, View log, MemberFile file, Context context) {
    this.self = config.self();
    this.logger = config.logger();
    this.others = new TreeSet<>(config.voters());
    others.remove(self);
    this.timeout = config.raft().electionTicks();
    this.file = file;
    this.context = context;
    this.content = found;
    this.memberState = found.state();
    this.durable = new HashMap<>(found.known());
    this.newInThisIncarnation = memberState == MemberState.NEWBORN;
    this.rejoinsInThisIncarnation =
        memberState == MemberState.REJOINING || memberState == MemberState.REJOINED;
    this.quorumLoss = new QuorumLoss(config);
    boolean checks =
        memberState.participates() && config.voters().contains(self) && !others.isEmpty();
    this.olderCopyCheck =
        checks ? new OlderCopyCheck(others, context.randomness().nextLong(), log, timeout) : null;
  }

  /**
   * Makes the member state durable, sends the first handshakes and runs {@code then}. Called once.
   */
  void start(Runnable then) {
    file.save(
        content,
        () -> {
          hasStarted = true;
          sendHandshakes();
          then.run();
        });
  }

  /**
   * Returns whether this directory's storage ID is not yet durable. Peers must not learn the ID
   * until it is, because after a crash the node would generate a different ID, which they would
   * reject.
   */
  boolean isStorageIdPending() {
    return memberState == MemberState.NEWBORN && !hasStarted;
  }

  /**
   * Returns whether this node participates in Raft. If it does not, its core receives no ticks and
   * never starts an election.
   */
  boolean participates() {
    return memberState.participates() && olderCopyCheck == null;
  }

  /**
   * Returns an explanation and a remedy if the group has permanently lost its quorum, otherwise
   * null.
   */
  @Nullable String quorumLoss() {
    return quorumLoss.why();
  }

  /**
   * Retries a write of the member file that failed because the disk was full. Called periodically.
   */
  void checkSpace() {
    file.checkSpace();
  }

  void tick() {
    if (isStorageIdPending()) {
      return;
    }
    quorumLoss.tick(memberState == MemberState.REJOINING, leaderKnown);
    if (memberState == MemberState.REJOINED
        && olderCopyCheck == null
        && vouching.size() == others.size()) {
      promote(MemberState.MEMBER);
    }
    OlderCopyCheck check = olderCopyCheck;
    if (check != null) {
      check.tick();
      olderCopyCheck = check.isOver() ? null : check;
    }
    if ((memberState != MemberState.MEMBER || olderCopyCheck != null)
        && ++ticks % HANDSHAKE_TICKS == 0) {
      sendHandshakes();
      promoteIfNew();
    }
  }

  /** Returns whether to accept a frame with this storage ID, and records the ID if it is new. */
  boolean admits(NodeId from, long storage, Frame frame) {
    Long known = content.known().get(from);
    boolean replaces = frame instanceof Frame.Handshake handshake && handshake.rejoining();
    if (known == null || (known != storage && replaces)) {
      durable.remove(from);
      promises.forget(from);
      content = content.with(from, storage);
      file.save(content, () -> recorded(from, storage, frame));
      return false;
    }
    Long now = durable.get(from);
    if (known != storage && olderCopyCheck != null && !(frame instanceof Frame.Handshake)) {
      // If this directory is an older copy, its record of the peers is outdated too, so do not
      // reject the peer yet.
      return frame instanceof Frame.StartCheckReply answer && answer.more();
    }
    if (known != storage) {
      handshakeResponse(from, storage, true);
      return false;
    }
    if (now != null && olderCopyCheck != null) {
      olderCopyCheck.heard();
    }
    return now != null;
  }

  /** Continues after a peer's storage ID has been durably recorded. */
  private void recorded(NodeId from, long storage, Frame frame) {
    if (content.known().getOrDefault(from, 0L) == storage) {
      durable.put(from, storage);
      if (frame instanceof Frame.Handshake handshake) {
        onHandshake(from, handshake);
      }
    }
  }

  /** Handles the handshake of a new or rejoining peer. */
  void onHandshake(NodeId from, Frame.Handshake handshake) {
    if (!handshake.rejoining() && others.contains(from)) {
      newPeers.add(from);
      promoteIfNew();
    }
    if (handshake.rejoining() && others.contains(from)) {
      quorumLoss.rejoinHandshake(from);
    }
    handshakeResponse(from, durable.getOrDefault(from, 0L), false);
  }

  /** Handles a peer's response to this node's handshake. */
  void onHandshakeResponse(NodeId from, Frame.HandshakeResponse handshakeResponse) {
    boolean mine = handshakeResponse.directory() == content.storage() && others.contains(from);
    if (!mine) {
      return; // the response is for an earlier storage ID
    }
    if (handshakeResponse.refused() && olderCopyCheck != null) {
      logger.warn(
          "this node has lost its member file: node {} has recorded a different storage ID for this"
              + " node",
          from);
      rejoin();
      return;
    }
    if (handshakeResponse.refused() && rejoinsInThisIncarnation) {
      return; // the peer has not received the handshake yet, and it will be repeated
    }
    if (handshakeResponse.refused()) {
      context.stop().accept(new LostDirectoryException(self, from));
      return;
    }
    vouching.add(from);
    if (handshakeResponse.newborn()) {
      newPeers.add(from);
    }
    promoteIfNew();
  }

  /**
   * Responds to the startup check of a peer, reporting whether the peer has lost any of its
   * promises.
   */
  void startCheck(NodeId from, Frame.StartCheck found) {
    Frame.StartCheckReply answer =
        new Frame.StartCheckReply(found.start(), promises.exceed(from, found));
    context.network().send(from, context.codec().encode(answer));
  }

  /** Handles a peer's response to this node's startup check. */
  void startCheckReply(NodeId from, Frame.StartCheckReply answer) {
    OlderCopyCheck check = olderCopyCheck;
    Boolean more = check == null ? null : check.onResponse(from, answer);
    if (more == null || check == null) {
      return;
    }
    if (more) {
      logger.warn(
          "this node started with an older copy of its data: node {} has received votes or"
              + " acknowledgments that are missing from this node's disk. This node will not vote"
              + " until it has caught up with the leader",
          from);
      rejoin();
    } else if (check.isOver()) {
      olderCopyCheck = null;
    }
  }

  /** Switches to rejoining under a new storage ID, but keeps the log. */
  private void rejoin() {
    olderCopyCheck = null;
    rejoinsInThisIncarnation = true;
    memberState = MemberState.REJOINING;
    storageIdDurable = false; // accept nothing until the new storage ID is durable
    vouching.clear();
    durable.clear(); // the others may have new directories by now
    long storage = context.randomness().nextLong() | 1;
    content = new MemberRecord(storage, memberState, Map.of());
    file.save(
        content,
        () -> {
          storageIdDurable = true;
          context.codec().storage(storage);
          sendHandshakes();
        });
  }

  /** Returns whether a message may be passed to the core. */
  boolean passes(NodeId from, Message message) {
    quorumLoss.heard(from, message);
    promises.heard(from, message);
    if (olderCopyCheck != null) {
      return false;
    }
    return switch (memberState) {
      case MEMBER, REJOINED -> true;
      case NEWBORN -> false;
      case REJOINING -> rejoining(from, message);
    };
  }

  private boolean rejoining(NodeId from, Message message) {
    if (!storageIdDurable) {
      return false;
    }
    Registered leader = registered;
    boolean isRegistered =
        leader != null && leader.leader().equals(from) && leader.term() == message.term();
    if (message instanceof Message.RejoinResponse answer && others.contains(from)) {
      boolean newer = leader == null || answer.term() > leader.term();
      if (newer) {
        registered = new Registered(from, answer.term(), answer.barrier());
      }
      return false;
    }
    boolean leads =
        message instanceof Message.AppendRequest || message instanceof Message.SnapshotChunk;
    if (leads && !isRegistered) {
      List<Message> ask = List.of(new Message.RejoinRequest(0));
      context.codec().encode(ask).forEach(frame -> context.network().send(from, frame));
    }
    return leads && isRegistered;
  }

  /** Readmits a rejoining node once its barrier is committed locally. Called after each poll. */
  void observe(View view) {
    leaderKnown = view.leader() != null;
    Registered leader = registered;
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
    int voters = others.size() + 1;
    int majority = voters / 2 + 1;
    boolean vouched = vouching.size() >= Math.min(majority, others.size());
    boolean groupIsNew = newPeers.size() + 1 >= majority && ticks >= timeout;
    if (memberState == MemberState.NEWBORN && (vouched || groupIsNew)) {
      promote(MemberState.MEMBER);
    }
  }

  private void promote(MemberState next) {
    if (promoting) {
      return;
    }
    promoting = true;
    content = content.with(next);
    file.save(
        content,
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
          .silent()
          .forEach(other -> context.network().send(other, context.codec().encode(check.request())));
    }
    if (memberState == MemberState.MEMBER) {
      return;
    }
    Frame.Handshake handshake = new Frame.Handshake(rejoinsInThisIncarnation);
    others.stream()
        .filter(other -> !memberState.participates() || !vouching.contains(other))
        .forEach(other -> context.network().send(other, context.codec().encode(handshake)));
  }

  private void handshakeResponse(NodeId to, long directory, boolean refused) {
    Frame.HandshakeResponse handshakeResponse =
        new Frame.HandshakeResponse(directory, refused, newInThisIncarnation);
    context.network().send(to, context.codec().encode(handshakeResponse));
  }
}
