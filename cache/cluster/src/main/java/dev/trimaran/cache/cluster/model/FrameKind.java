package dev.trimaran.cache.cluster.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The first byte of a frame, which identifies its {@link Message}. The ordinal is sent, so new
 * kinds go at the end.
 */
public enum FrameKind {
  PING,
  PONG,
  ALIVE,
  HELLO,
  TABLE,
  PROPOSAL,
  GOSSIP,
  /** A segment of the link that carries replicated writes. */
  STREAM,
  /** A segment of the link that carries client requests and their replies. */
  CLIENTS,
  ACKNOWLEDGEMENT,
  MISSING,
  FENCE,
  FENCED,
  UNUSED,
  QUERY,
  ANSWER,
  BUSY,
  FAILOVER_WAITS,
  REPLICA_REQUESTS,
  REPLICA_DECISIONS,
  LIMIT_RAISED,
  DISK_REPORT,
  /** The acknowledgement of a node that cannot write. It counts for reads, but not for writes. */
  UNWRITABLE_ACKNOWLEDGEMENT,
  MEMORY_REPORT,
  CONVERT;

  private static final List<FrameKind> ALL = List.of(values());

  /** Returns the kind with this number, or null if it belongs to a later release. */
  public static @Nullable FrameKind of(int number) {
    return number < ALL.size() ? ALL.get(number) : null;
  }
}
