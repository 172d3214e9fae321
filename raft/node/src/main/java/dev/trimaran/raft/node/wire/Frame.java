package dev.trimaran.raft.node.wire;

import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.Message;
import java.util.List;

/** One frame between two nodes of a group. */
public sealed interface Frame {

  /** Raft messages, in order. */
  record Messages(List<Message> messages) implements Frame {}

  /** An application request that bypasses the log. */
  record Ask(long id, byte[] question) implements Frame {}

  /** The response to an {@link Ask}, or an error message if {@code failed} is true. */
  record Answer(long id, boolean failed, byte[] answer) implements Frame {}

  /** A request for committed entries from a node whose own copies are unreadable. */
  record EntriesWanted(long id, long first, long last) implements Frame {}

  /**
   * A consecutive prefix of the requested entries, which is empty if the peer cannot read them
   * either.
   */
  record EntriesFound(long id, long first, List<Entry> entries) implements Frame {}

  /**
   * The handshake that a node with a new data directory sends to all voters until it is admitted.
   *
   * @param rejoining whether the node has lost its directory and the operator has allowed it to
   *     rejoin
   */
  record Handshake(boolean rejoining) implements Frame {}

  /**
   * The response to a handshake, sent after the node's storage ID has been durably recorded.
   *
   * @param directory the storage ID from the handshake
   * @param refused whether the responder knows the node under a different storage ID
   * @param newborn whether the responder itself started with an empty directory
   */
  record HandshakeResponse(long directory, boolean refused, boolean newborn) implements Frame {}

  /**
   * The startup check, in which a member reports the term and last index on its disk before it
   * sends any other frame.
   *
   * @param start a random ID for this startup
   */
  record StartCheck(long start, long term, long lastIndex) implements Frame {}

  /**
   * The response to a {@link StartCheck}.
   *
   * @param start the startup ID from the request
   * @param more whether the responder has seen a vote or acknowledgment that the starting node has
   *     lost
   */
  record StartCheckReply(long start, boolean more) implements Frame {}
}
