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
 * Decides whether this node may take part, and whether a frame comes from the directory that its
 * sender is known by. Runs on the driver's loop, which passes every frame of a peer through here
 * first.
 *
 * <p>Each node records the directory of each peer. While the record is not durable it drops the
 * frames of that directory, and it always drops frames of any other. So it remembers the promises
 * of a peer together with the directory that keeps them.
 *
 * <p>A node with a new directory greets all voters, and sends nothing else until one of two rules
 * lets it take part. First rule: a majority of the <em>other</em> voters has recorded its
 * directory. Any two such majorities meet, so if this voter took part before, one of them knows its
 * old directory and refuses. Second rule: nobody has refused for an election timeout, and a
 * majority of all voters, this node included, is new. Then the group itself is new, because Raft
 * does not survive the loss of a majority of directories anyway. The second rule lets a group begin
 * without all its nodes. It is wrong in one case: one voter has reached nobody since the group
 * began, a second has lost its directory, and the network separates these two from all others.
 *
 * <p>A node that rejoins receives the log but does not vote. It accepts messages only from a leader
 * that knows of the loss and has named a barrier, until this node holds the barrier and learns, in
 * the same term, that it is committed. {@link dev.trimaran.raft.core.replication.Rejoin} explains
 * why that is safe. The node sends greetings until all others know its directory, even when it
 * takes part already and after restarts, since a peer may have been down. A peer refuses whatever
 * arrives before the greeting; such a refusal means nothing.
 *
 * <p>A member that starts first asks the others whether it still has everything that it promised
 * them. If not, its directory is an older copy, and it continues as a node that rejoins.
 */
final class Admission {

  /** Ticks between greetings. */
  private static final int GREETING_TICKS = 5;

  /** The leader that has registered this node, and the barrier that it named. */
  private record Registered(NodeId leader, long term, long barrier) {}

  /** The services of the node that admission uses. */
  record Context(
      Network network, FrameCodec codec, Randomness randomness, Consumer<IOException> stop) {}

  private final NodeId self;
  private final Set<NodeId> others;
  private final GroupLog logger;
  private final int patience;
  private final MemberFile file;
  private final Context context;
  private final Map<NodeId, Long> durable;
  private final Set<NodeId> vouching = new HashSet<>();
  private final Set<NodeId> newborns = new HashSet<>();
  private final boolean bornInThisLife;
  private boolean rejoinsInThisLife;
  private final PastPromises promises = new PastPromises();
  private final QuorumLoss quorumLoss;
  private boolean leaderKnown;
  private MemberRecord content;
  private MemberState memberState;
  private boolean hasStarted;
  private boolean promoting;
  private boolean renamed = true;
  private @Nullable Registered registered;

  /** Null once the node knows that its directory is not an older copy. */
  private @Nullable OlderCopyCheck olderCopyCheck;

  private int ticks;

  /**
   * @param log the state that the node found on its disk
   */
  Admission(RaftNodeConfig config, MemberRecord found, View log, MemberFile file, Context context) {
    this.self = config.self();
    this.logger = config.logger();
    this.others = new TreeSet<>(config.voters());
    others.remove(self);
    this.patience = config.raft().electionTicks();
    this.file = file;
    this.context = context;
    this.content = found;
    this.memberState = found.state();
    this.durable = new HashMap<>(found.known());
    this.bornInThisLife = memberState == MemberState.NEWBORN;
    this.rejoinsInThisLife =
        memberState == MemberState.REJOINING || memberState == MemberState.REJOINED;
    this.quorumLoss = new QuorumLoss(config);
    boolean checks = memberState.takesPart() && config.voters().contains(self) && !others.isEmpty();
    this.olderCopyCheck =
        checks ? new OlderCopyCheck(others, context.randomness().nextLong(), log, patience) : null;
  }

  /** Makes the member state durable, then greets the others and runs {@code then}; called once. */
  void start(Runnable then) {
    file.save(
        content,
        () -> {
          hasStarted = true;
          greet();
          then.run();
        });
  }

  /**
   * Whether a crash may still take the number of this directory. The others must not learn of it so
   * long: they would refuse the number that the next start draws.
   */
  boolean isUnborn() {
    return memberState == MemberState.NEWBORN && !hasStarted;
  }

  /**
   * Whether this node counts ticks of the protocol. Without ticks it does not stand for election.
   */
  boolean takesPart() {
    return memberState.takesPart() && olderCopyCheck == null;
  }

  /** Why the group can never elect a leader again, and what to do; null when it can. */
  @Nullable String quorumLoss() {
    return quorumLoss.why();
  }

  /** Retries a record that found no room on the disk; called regularly. */
  void checkSpace() {
    file.checkSpace();
  }

  void tick() {
    if (isUnborn()) {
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
        && ++ticks % GREETING_TICKS == 0) {
      greet();
      promoteNewborn();
    }
  }

  /** Whether to accept a frame of this directory; records a new directory. */
  boolean admits(NodeId from, long storage, Frame frame) {
    Long known = content.known().get(from);
    boolean replaces = frame instanceof Frame.Greeting greeting && greeting.rejoining();
    if (known == null || (known != storage && replaces)) {
      durable.remove(from);
      promises.forget(from);
      content = content.with(from, storage);
      file.save(content, () -> recorded(from, storage, frame));
      return false;
    }
    Long now = durable.get(from);
    if (known != storage && olderCopyCheck != null && !(frame instanceof Frame.Greeting)) {
      // In an older copy the record of the other directories is old too, so it must not refuse a
      // peer.
      return frame instanceof Frame.StartCheckReply answer && answer.more();
    }
    if (known != storage) {
      welcome(from, storage, true);
      return false;
    }
    if (now != null && olderCopyCheck != null) {
      olderCopyCheck.heard();
    }
    return now != null;
  }

  /** The record of a peer's directory is durable. */
  private void recorded(NodeId from, long storage, Frame frame) {
    if (content.known().getOrDefault(from, 0L) == storage) {
      durable.put(from, storage);
      if (frame instanceof Frame.Greeting greeting) {
        greeted(from, greeting);
      }
    }
  }

  /** Handles the greeting of a peer that may not take part yet. */
  void greeted(NodeId from, Frame.Greeting greeting) {
    if (!greeting.rejoining() && others.contains(from)) {
      newborns.add(from);
      promoteNewborn();
    }
    if (greeting.rejoining() && others.contains(from)) {
      quorumLoss.greeted(from);
    }
    welcome(from, durable.getOrDefault(from, 0L), false);
  }

  /** Handles the answer to a greeting. */
  void welcomed(NodeId from, Frame.Welcome welcome) {
    boolean mine = welcome.directory() == content.storage() && others.contains(from);
    if (!mine) {
      return; // the answer is for an earlier directory
    }
    if (welcome.refused() && olderCopyCheck != null) {
      logger.warn(
          "this node has lost its member file: node {} knows it under a different data directory",
          from);
      rejoin();
      return;
    }
    if (welcome.refused() && rejoinsInThisLife) {
      return; // the peer has not received the greeting yet; the next one will reach it
    }
    if (welcome.refused()) {
      context.stop().accept(new LostDirectoryException(self, from));
      return;
    }
    vouching.add(from);
    if (welcome.newborn()) {
      newborns.add(from);
    }
    promoteNewborn();
  }

  /** Answers a peer that has started, and reports the end of its log. */
  void startCheck(NodeId from, Frame.StartCheck found) {
    Frame.StartCheckReply answer =
        new Frame.StartCheckReply(found.start(), promises.exceed(from, found));
    context.network().send(from, context.codec().encode(answer));
  }

  /** Handles the answer of a peer to the check that this node makes at its start. */
  void startCheckReply(NodeId from, Frame.StartCheckReply answer) {
    OlderCopyCheck check = olderCopyCheck;
    Boolean more = check == null ? null : check.answered(from, answer);
    if (more == null || check == null) {
      return;
    }
    if (more) {
      logger.warn(
          "this node started with an older copy of its data: node {} has seen newer votes or"
              + " acknowledgments from it. This node will not vote until it has caught up with the"
              + " leader",
          from);
      rejoin();
    } else if (check.isOver()) {
      olderCopyCheck = null;
    }
  }

  /** Continues as a node that lost its directory, but keeps its log. */
  private void rejoin() {
    olderCopyCheck = null;
    rejoinsInThisLife = true;
    memberState = MemberState.REJOINING;
    renamed = false; // accept nothing before the new number is durable
    vouching.clear();
    durable.clear(); // the others may have new directories by now
    long storage = context.randomness().nextLong() | 1;
    content = new MemberRecord(storage, memberState, Map.of());
    file.save(
        content,
        () -> {
          renamed = true;
          context.codec().storage(storage);
          greet();
        });
  }

  /** Whether the core may receive this message. */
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
    if (!renamed) {
      return false;
    }
    Registered leader = registered;
    boolean isRegistered =
        leader != null && leader.leader().equals(from) && leader.term() == message.term();
    if (message instanceof Message.RejoinResponse answer && others.contains(from)) {
      boolean news = leader == null || answer.term() > leader.term();
      if (news) {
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

  /** Called after each poll: a node that rejoins checks whether it holds its barrier. */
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

  private void promoteNewborn() {
    int voters = others.size() + 1;
    int majority = voters / 2 + 1;
    boolean vouched = vouching.size() >= Math.min(majority, others.size());
    boolean groupIsNew = newborns.size() + 1 >= majority && ticks >= patience;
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
          logger.info("this node is {}; it was {}", next, memberState);
          memberState = next;
          promoting = false;
        });
  }

  private void greet() {
    OlderCopyCheck check = olderCopyCheck;
    if (check != null) {
      check
          .silent()
          .forEach(
              other -> context.network().send(other, context.codec().encode(check.question())));
    }
    if (memberState == MemberState.MEMBER) {
      return;
    }
    Frame.Greeting greeting = new Frame.Greeting(rejoinsInThisLife);
    others.stream()
        .filter(other -> !memberState.takesPart() || !vouching.contains(other))
        .forEach(other -> context.network().send(other, context.codec().encode(greeting)));
  }

  private void welcome(NodeId to, long directory, boolean refused) {
    Frame.Welcome welcome = new Frame.Welcome(directory, refused, bornInThisLife);
    context.network().send(to, context.codec().encode(welcome));
  }
}
