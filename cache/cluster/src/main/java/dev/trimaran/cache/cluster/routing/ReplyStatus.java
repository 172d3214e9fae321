package dev.trimaran.cache.cluster.routing;

import dev.trimaran.cache.cluster.model.WireReader;
import java.util.List;

/**
 * The status that a proxy client reports for a forwarded request. The ordinal is sent on the wire.
 */
enum ReplyStatus {
  /** The oldest open request has changed nothing, and should be sent to a later primary. */
  RETURNED,
  /** The reply to the oldest open request follows. */
  ANSWERED,
  /**
   * The newest open request is blocked, and a copy of it without {@code $} follows. The request
   * stays open. See {@link StreamPositions}.
   */
  RESOLVED;

  private static final List<ReplyStatus> ALL = List.of(values());

  static ReplyStatus read(WireReader message) {
    return ALL.get(message.small());
  }
}
