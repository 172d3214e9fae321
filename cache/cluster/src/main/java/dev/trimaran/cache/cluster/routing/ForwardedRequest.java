package dev.trimaran.cache.cluster.routing;

import dev.trimaran.cache.cluster.link.Link;
import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.cluster.model.Wire;
import dev.trimaran.cache.cluster.model.WireReader;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.ClientMemoryErrors;
import dev.trimaran.cache.core.store.packed.View;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;

/**
 * The body of a {@code REQUEST} message, as a proxy client receives it.
 *
 * @param shard the shard, or {@link PendingRequest#NO_SHARD}
 * @param epoch the only epoch in which the request may run
 * @param definitions the version of the users and functions that the sending node had
 * @param startedMs the time, on this node's clock, from which the request's timeout is measured
 * @param watches the number of {@code WATCH} commands that must have run at this proxy
 * @param context the encoded {@link SessionContext}
 * @param requests one request, or a transaction from {@code MULTI} to {@code EXEC}
 */
record ForwardedRequest(
    int shard,
    int epoch,
    long definitions,
    long startedMs,
    int watches,
    byte[] context,
    List<Arguments> requests) {

  private static final int OVERHEAD_BYTES = 200;

  /** Returns the estimated memory of the requests. */
  long bytes() {
    long sum = 0;
    for (int i = 0; i < requests.size(); i++) {
      sum += OVERHEAD_BYTES + LinkLimits.bytes(requests.get(i));
    }
    return sum;
  }

  static void send(Link link, long clientId, PendingRequest pending, Peers peers) {
    Replay replay = pending.replay();
    Wire out = ClientMessageKind.REQUEST.begin(link).number(clientId);
    out.number(pending.shard() + 1L).number(pending.epoch());
    out.number(peers.table().definitions().number()).number(peers.now() - pending.sinceMs());
    out.number(replay.watches()).bytes(replay.context());
    for (int i = 0; i < replay.requests().size(); i++) {
      out.request(0, replay.requests().get(i));
    }
    link.end();
  }

  /**
   * Reads the part of the message that follows the client ID.
   *
   * @param previousContext the array to reuse if the context is unchanged
   * @param hasRoom tests whether requests of a given size fit; if not, a substitute replaces them
   */
  static ForwardedRequest read(
      WireReader message, byte[] previousContext, long nowMs, LongPredicate hasRoom) {
    int shard = message.small() - 1;
    int epoch = message.small();
    long definitions = message.number();
    long startedMs = nowMs - message.number();
    int watches = message.small();
    View received = message.view(new View());
    byte[] context =
        received.contentEquals(new View().of(previousContext)) ? previousContext : received.copy();
    View encoded = message.rest();
    if (!hasRoom.test(encoded.length())) {
      List<Arguments> substitute = List.of(ClientMemoryErrors.discardedRequest());
      return new ForwardedRequest(
          shard, epoch, definitions, startedMs, watches, context, substitute);
    }
    WireReader rest = new WireReader(encoded.copy());
    List<Arguments> requests = new ArrayList<>(1);
    while (rest.hasMore()) {
      requests.add(new Arguments());
      rest.request(requests.getLast());
    }
    return new ForwardedRequest(shard, epoch, definitions, startedMs, watches, context, requests);
  }
}
