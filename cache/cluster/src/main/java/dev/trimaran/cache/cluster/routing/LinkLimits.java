package dev.trimaran.cache.cluster.routing;

import dev.trimaran.cache.cluster.link.Peer;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.protocol.reply.ClientBudget;

/**
 * Limits the memory of messages on the client links, which keep them until they are acknowledged.
 */
final class LinkLimits {

  /** Requests and replies wait while a link has this many unacknowledged bytes. */
  static final long WINDOW_BYTES = 2 << 20;

  /** A message is in the link's buffer, which grows by doubling, and then in frames. */
  private static final long COPIES = 3;

  private LinkLimits() {}

  static boolean isCongested(Peer peer) {
    return !peer.isLost() && peer.clients().inFlightBytes() > WINDOW_BYTES;
  }

  /** Returns whether there is memory to write a message of this size to a link. */
  static boolean hasRoom(ClientBudget budget, long bytes) {
    return bytes <= ClientBudget.SMALL_BYTES || budget.hasRoom(COPIES * bytes);
  }

  /** Returns the memory of a copy of a request. */
  static long bytes(Arguments request) {
    long sum = (long) Long.BYTES * request.count();
    for (int i = 0; i < request.count(); i++) {
      sum += request.length(i);
    }
    return sum;
  }
}
