package dev.trimaran.cache.cluster.routing;

import dev.trimaran.cache.cluster.link.Peer;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.protocol.reply.ClientBudget;

/**
 * Limits the memory of messages on the client links, which keep them until they are acknowledged.
 */
final class LinkLimits {

  /** A longer message is sent only if the peer has reported enough free memory. */
  private static final long MAX_UNCHECKED_BYTES = 1 << 20;

  /** A message is copied into the link, and a request is also kept to be sent again. */
  private static final long COPIES = 2;

  private LinkLimits() {}

  static boolean isCongested(Peer peer) {
    return !peer.isLost() && peer.clients().isCongested();
  }

  /** Returns whether there is memory to write a message of this size to a link. */
  static boolean hasRoom(ClientBudget budget, long bytes) {
    return bytes <= ClientBudget.SMALL_BYTES || budget.hasRoom(COPIES * bytes);
  }

  /** A reply needs only its copy in the link, which is divided into frames as it is sent. */
  static boolean hasRoomForReply(ClientBudget budget, long bytes) {
    return bytes <= ClientBudget.SMALL_BYTES || budget.hasRoom(bytes);
  }

  /** Returns whether a peer has memory to receive a message of this size. */
  static boolean canReceive(Peer peer, long bytes) {
    if (bytes <= MAX_UNCHECKED_BYTES || peer.isSelf() || peer.isLost()) {
      return true;
    }
    peer.need(); // Only a monitored peer renews its report.
    return bytes <= peer.roomBytes();
  }

  /** Returns the memory of a copy of a request. */
  static long bytes(Arguments request) {
    long sum = (long) Long.BYTES * request.count();
    for (int i = 0; i < request.count(); i++) {
      sum += request.length(i);
    }
    return ClientBudget.arrayBytes(sum);
  }
}
