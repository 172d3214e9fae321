package dev.trimaran.cache.cluster.routing;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.cache.cluster.link.Peer;
import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.cluster.model.FrameHeader;
import dev.trimaran.cache.cluster.model.FrameKind;
import dev.trimaran.cache.cluster.model.Message;
import dev.trimaran.cache.cluster.model.MessageCodec;
import dev.trimaran.cache.cluster.model.Wire;
import dev.trimaran.cache.cluster.model.WireReader;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.engine.Client;
import dev.trimaran.cache.core.engine.NodeActivity;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.protocol.session.Session;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Questions that a node answers even while it is <i>busy</i>, that is, while a script runs past its
 * time limit. A busy node cannot serve its links, because the script may have applied only some of
 * its writes, and the other nodes soon treat it as lost. Queries therefore travel in single frames
 * outside the links.
 *
 * <ol>
 *   <li>A query is repeated at every heartbeat until it is answered, because frames can be lost.
 *   <li>A query does not wait for a lost node, and has a deadline. Otherwise one unreachable node
 *       would hang the command on all others.
 *   <li>A busy node answers pings with {@link Message.Busy}, and queries about its script wait for
 *       it even if it is lost. Otherwise {@code SCRIPT KILL} could not reach a primary that a
 *       failover has replaced.
 * </ol>
 */
public final class NodeQueries {

  /** A query that this node has sent. */
  final class Poll {

    private final Message.Query query;
    private final List<Peer> unanswered;
    private final List<byte[]> answers = new ArrayList<>();
    private final long deadlineMs;
    private long sentMs;

    private Poll(Message.Query query, List<Peer> asked) {
      this.query = query;
      unanswered = new ArrayList<>(asked);
      // A node that has just started a script answers only when the script becomes busy.
      deadlineMs = peers.now() + peers.rules().requestTimeoutMs() + 2 * peers.rules().timeoutMs();
    }

    /** Returns the answers so far, in the order of their arrival. */
    List<byte[]> answers() {
      return answers;
    }

    boolean isComplete() {
      return peers.now() >= deadlineMs || unanswered.stream().noneMatch(this::mayAnswer);
    }

    private boolean mayAnswer(Peer peer) {
      return !peer.isLost() || (query.topic() != Message.Topic.TOTALS && busyError(peer) != null);
    }

    private void send() {
      sentMs = peers.now();
      unanswered.forEach(peer -> peer.send(query));
    }
  }

  private record BusyReport(long receivedMs, CommandException error) {}

  private final Router router;
  private final Peers peers;
  private final NodeActivity activity;
  private final Client answering;
  private final Map<Long, Poll> polls = new LinkedHashMap<>();
  private final Map<Peer, BusyReport> busy = new HashMap<>();
  private long lastId;

  NodeQueries(Router router) {
    this.router = router;
    peers = router.peers;
    activity = new NodeActivity(router.engine);
    answering = router.routed.openProxy(0, new Session(0).outbox());
  }

  /** Asks the other reachable nodes for their totals. */
  Poll askForTotals() {
    return ask(
        Message.Topic.TOTALS,
        false,
        peers.all().stream().filter(peer -> !peer.isSelf() && !peer.isLost()).toList());
  }

  /** Runs {@code SCRIPT KILL}, {@code FUNCTION KILL} or {@code FUNCTION STATS} on every node. */
  Poll askAboutScript(CommandSpec spec, boolean resp3) {
    Message.Topic topic =
        switch (spec.name()) {
          case "script|kill" -> Message.Topic.SCRIPT_KILL;
          case "function|kill" -> Message.Topic.FUNCTION_KILL;
          default -> Message.Topic.FUNCTION_STATS;
        };
    return ask(topic, resp3, List.copyOf(peers.all()));
  }

  /** Returns the size of each shard in bytes, if one of its in-sync replicas has reported it. */
  public static Map<Integer, Long> shardSizes(List<byte[]> answers) {
    Map<Integer, Long> sizes = new HashMap<>();
    for (byte[] answer : answers) {
      for (WireReader in = new WireReader(answer); in.hasMore(); ) {
        sizes.merge(in.small(), in.number(), Math::max);
      }
    }
    return sizes;
  }

  private byte[] encodeShardSizes() {
    long[] sizes = router.primaries.redundancy().measureShards();
    Wire out = new Wire();
    for (int shard = 0; shard < sizes.length; shard++) {
      if (peers.isInSync(shard)) {
        out.number(shard).number(sizes[shard]);
      }
    }
    return out.copy();
  }

  Poll ask(Message.Topic topic, boolean resp3, List<Peer> asked) {
    Poll poll = new Poll(new Message.Query(++lastId, topic, resp3), asked);
    polls.put(lastId, poll);
    poll.send();
    return poll;
  }

  /** Stops repeating a query whose remaining answers are not needed. */
  void cancel(Poll poll) {
    polls.remove(poll.query.id());
  }

  void tick() {
    polls.values().removeIf(Poll::isComplete);
    for (Poll poll : polls.values()) {
      poll.unanswered.forEach(Peer::need);
      if (peers.now() - poll.sentMs >= peers.rules().heartbeatMs()) {
        poll.send();
      }
    }
    busy.values().removeIf(report -> peers.now() - report.receivedMs() > peers.rules().timeoutMs());
  }

  boolean isEmpty() {
    return polls.isEmpty() && busy.isEmpty();
  }

  public void received(Peer from, Message.Query query) {
    from.send(answer(query));
  }

  public void received(Peer from, Message.Answer answer) {
    Poll poll = polls.get(answer.id());
    if (poll != null && poll.unanswered.remove(from) && answer.payload().length > 0) {
      poll.answers.add(answer.payload());
    }
  }

  public void received(Peer from, Message.Busy report) {
    CommandException error =
        report.isFunction() ? CommandErrors.FUNCTION_BUSY : CommandErrors.SCRIPT_BUSY;
    busy.put(from, new BusyReport(peers.now(), error));
  }

  private @Nullable CommandException busyError(@Nullable Peer peer) {
    BusyReport report = busy.get(peer);
    return report == null ? null : report.error();
  }

  /** Returns the error for a request that has waited in vain for the primary of a shard. */
  CommandException unavailable(int shard) {
    CommandException error =
        peers.hasJoined() ? busyError(peers.of(peers.table().row(shard).primary())) : null;
    return error == null ? ClusterErrors.DOWN : error;
  }

  /**
   * Handles a frame that arrives while this node is busy. This call is nested in the step that runs
   * the script, so it changes no cluster state and produces no effects.
   *
   * @return the frame to send back at once, or null if the received frame is to be dropped
   */
  public byte @Nullable [] answerWhileBusy(byte[] frame) {
    WireReader in = new WireReader(frame);
    FrameKind kind = FrameKind.of(in.small());
    FrameHeader header = MessageCodec.readHeader(in);
    if (header.to() != peers.self().run() || (kind != FrameKind.PING && kind != FrameKind.QUERY)) {
      return null;
    }
    try {
      return peers.encode(
          header.from(),
          MessageCodec.read(kind, in) instanceof Message.Query query
              ? answer(query)
              : new Message.Busy(activity.isFunctionBusy()));
    } catch (DecodeException e) {
      return null; // The topic belongs to a later release.
    }
  }

  private Message.Answer answer(Message.Query query) {
    byte[] payload =
        switch (query.topic()) {
          case TOTALS -> InfoTotals.encode(activity.totals());
          case SCRIPT_KILL -> run(query, Arguments.of("SCRIPT", "KILL"));
          case FUNCTION_KILL -> run(query, Arguments.of("FUNCTION", "KILL"));
          case FUNCTION_STATS -> run(query, Arguments.of("FUNCTION", "STATS"));
          case SHARD_SIZES -> encodeShardSizes();
          case SHARDING -> ShardingReport.of(router).encode();
        };
    return new Message.Answer(query.id(), payload);
  }

  /** The asking node has checked the client's permissions. A paused node gives an empty answer. */
  private byte[] run(Message.Query query, Arguments request) {
    Reply reply = new Reply();
    reply.resp3(query.resp3());
    CommandSpec spec = router.routed.find(request);
    if (spec != null && !router.routed.isPaused(answering, spec, request, peers.wallMs())) {
      router.engine.request(answering, request, reply, peers.wallMs());
    }
    return Arrays.copyOf(reply.array(), reply.length());
  }
}
