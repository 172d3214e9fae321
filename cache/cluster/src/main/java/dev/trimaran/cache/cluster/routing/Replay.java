package dev.trimaran.cache.cluster.routing;

import dev.trimaran.cache.core.model.Arguments;
import java.util.List;

/**
 * Everything that a primary needs to run a request for a client.
 *
 * @param requests one request, or a transaction from {@code MULTI} to {@code EXEC}; the client gets
 *     the reply to the last one
 * @param context the encoded {@link SessionContext} from the time at which the request started
 * @param watches the number of {@code WATCH} commands that preceded a transaction
 * @param redirectSlot the slot to report in {@code MOVED}, or {@link RequestSlots#NONE} if the
 *     client is not redirected
 * @param selects the database that the connection uses after the transaction has succeeded, or
 *     {@link #SAME_DATABASE}
 */
record Replay(
    List<Arguments> requests, byte[] context, int watches, int redirectSlot, int selects) {

  static final int SAME_DATABASE = -1;

  static Replay of(Arguments request, byte[] context) {
    return new Replay(List.of(request), context, 0, RequestSlots.NONE, SAME_DATABASE);
  }

  Replay withRequest(Arguments request) {
    return new Replay(List.of(request), context, watches, redirectSlot, selects);
  }
}
