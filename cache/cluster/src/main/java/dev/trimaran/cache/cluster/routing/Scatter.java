package dev.trimaran.cache.cluster.routing;

import static java.util.Objects.requireNonNull;

import dev.trimaran.cache.cluster.link.Peer;
import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.Flag;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.ClientMemoryErrors;
import dev.trimaran.cache.core.protocol.reply.ClientBudget;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.protocol.reply.ReplyBytes;
import dev.trimaran.cache.core.store.packed.View;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * One request that needs several shards or several nodes. It is sent as <i>parts</i>, whose replies
 * are merged into one. The parts are not atomic: other clients may see the effect of some parts
 * before the rest.
 *
 * <p>A command runs in rounds. Each round sends parts and then calls {@link #merge}, whose callback
 * either writes {@link #reply} or starts the next round.
 */
final class Scatter {

  /** How long a blocking pop over several slots waits before it polls its keys again. */
  private static final long POLL_MS = 50;

  /** Merging copies the replies, splits them into elements, and fills a buffer that doubles. */
  private static final long MERGE_COPIES = 5;

  final ConnectedClient client;
  final CommandSpec spec;
  final Arguments request;
  final long beganMs;
  final Reply reply = new Reply();

  private final boolean silent;
  private final byte[] context;

  /** The parts of the current round. */
  private List<PendingRequest> parts = new ArrayList<>();

  /** The time before which the replies are not merged. */
  private long notBeforeMs = Long.MIN_VALUE;

  Scatter(
      ConnectedClient client,
      CommandSpec spec,
      Arguments request,
      boolean silent,
      byte[] context,
      long beganMs) {
    this.client = client;
    this.spec = spec;
    this.request = request;
    this.silent = silent;
    this.context = context;
    this.beganMs = beganMs;
    reply.resp3(client.staged.resp3());
  }

  void begin(Route route) {
    switch (route) {
      case SPLIT -> new MultiSlotCommands(this).split();
      case POP -> new MultiSlotCommands(this).pop(1);
      case DATABASE, WAIT -> new DatabaseCommands(this).begin();
      case EVERY_NODE -> {
        askNodes();
        merge(replies -> NodeReplies.merge(spec, request, replies, reply), true);
      }
      case LOCAL,
          KEYS,
          NODE_DATA,
          BROADCAST,
          RUNNING_SCRIPT,
          INFO,
          DEFINITION,
          SHARD,
          EXEC,
          WATCH,
          REFUSED ->
          throw new IllegalArgumentException(spec.name() + " is not sent in parts");
    }
  }

  /** Adds a part to the current round, and sends it to the primary of its shard. */
  PendingRequest part(int shard, Arguments part) {
    // A part of a blocking pop only polls, so it starts with its timeout already expired.
    long sinceMs = spec.is(Flag.BLOCKING) ? client.peers.now() - POLL_MS : beganMs;
    PendingRequest pending =
        client.forwarding.add(shard, Replay.of(part, context), Route.mayWrite(spec), sinceMs);
    pending.markSilent();
    pending.markPart();
    client.router.openParts++;
    parts.add(pending);
    if (pending.writes()) {
      client.wroteTo(shard);
    }
    if (spec.is(Flag.BLOCKING)) {
      pending.markBlocking();
    }
    if (shard != PendingRequest.NO_SHARD) {
      client.forwarding.send(pending);
    }
    return pending;
  }

  /**
   * Ends the current round. If a shard answers with an error, that error is the reply. Otherwise
   * {@code then} receives the replies to the parts.
   *
   * @param mayAskAgain whether {@code then} may start another round, which the client's later
   *     requests must not overtake
   */
  void merge(Consumer<List<byte[]>> then, boolean mayAskAgain) {
    List<PendingRequest> asked = parts;
    parts = new ArrayList<>();
    PendingRequest merging = client.add();
    client.charge(merging, request.span());
    if (mayAskAgain) {
      merging.markExclusive();
    }
    if (spec.is(Flag.BLOCKING)) {
      merging.markBlocking();
    }
    merging.mergeWith(request -> {
      if (client.peers.now() < notBeforeMs) {
        return false;
      }
      mergeReplies(asked, then);
      client.releaseParts();
      if (silent || reply.length() == 0) {
        merging.markSilent();
      }
      merging.done(
          client.take(
              merging, new View().of(reply.array(), 0, reply.length()), Route.mayWrite(spec)));
      return true;
    });
  }

  private void mergeReplies(List<PendingRequest> asked, Consumer<List<byte[]>> then) {
    long bytes = asked.stream().mapToLong(PendingRequest::replyLength).sum();
    if (bytes > ClientBudget.SMALL_BYTES && !client.router.budget.hasRoom(MERGE_COPIES * bytes)) {
      reply.refused(ClientMemoryErrors.ofReply(Route.mayWrite(spec)));
      return;
    }
    List<byte[]> replies = asked.stream().map(PendingRequest::reply).toList();
    for (int i = 0; i < asked.size(); i++) {
      if (asked.get(i).shard() != PendingRequest.NO_SHARD && ReplyBytes.isError(replies.get(i))) {
        reply.raw(replies.get(i));
        return;
      }
    }
    then.accept(replies);
  }

  /** Delays the callback of the round that has just ended by the polling interval. */
  void delayMerge() {
    notBeforeMs = client.peers.now() + POLL_MS;
  }

  /** Sends the request to this node and to every other reachable node. */
  private void askNodes() {
    Peers peers = client.peers;
    client.forwarding.send(
        part(PendingRequest.NO_SHARD, request), requireNonNull(peers.of(peers.self())));
    for (Peer peer : peers.all()) {
      if (!peer.isSelf() && !peer.isLost()) {
        client.forwarding.send(part(PendingRequest.NO_SHARD, request), peer);
      }
    }
  }
}
