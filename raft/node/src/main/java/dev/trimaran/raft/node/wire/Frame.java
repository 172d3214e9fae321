package dev.trimaran.raft.node.wire;

import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.Message;
import java.util.List;

/**
 * The decoded content of one network frame between two nodes of a Raft group. Every frame also
 * carries the sender's storage ID, a random number that identifies the sender's data directory.
 */
public sealed interface Frame {

  /** Raft messages, in order. */
  record Messages(List<Message> messages) implements Frame {}

  /**
   * A request that the application sends directly to a peer, without going through the Raft log.
   */
  record Ask(long id, byte[] question) implements Frame {}

  /** The response to an {@link Ask}, or an error message if {@code failed} is true. */
  record Answer(long id, boolean failed, byte[] answer) implements Frame {}

  /**
   * A request for committed entries. A node sends it when its own copies of those entries are
   * unreadable.
   */
  record EntriesWanted(long id, long first, long last) implements Frame {}

  /**
   * The response to {@link EntriesWanted}. It contains the requested entries, or only the first few
   * of them. The list is empty if the responding node cannot read the entries either.
   */
  record EntriesFound(long id, long first, List<Entry> entries) implements Frame {}

  /**
   * The handshake with which a node announces a new data directory. The node sends it repeatedly to
   * its peers until they have recorded the directory's storage ID.
   *
   * @param rejoining true if the node enters the group through a barrier, in which case its storage
   *     ID replaces an earlier one
   */
  record Handshake(boolean rejoining) implements Frame {}

  /**
   * The response to a {@link Handshake}. It either confirms that the responder has durably recorded
   * the storage ID, or rejects that ID. A rejection is also sent in response to other frames with
   * an unexpected storage ID.
   *
   * @param storageId the storage ID that is confirmed or rejected
   * @param refused whether the ID is rejected, because the responder has recorded a different
   *     storage ID for the same node
   * @param newborn whether the responder itself started with an empty directory
   * @param members how the responder's members relate to the first voters
   */
  record HandshakeResponse(long storageId, boolean refused, boolean newborn, Members members)
      implements Frame {

    /** Creates the response of a node whose group still has its first voters. */
    public HandshakeResponse(long storageId, boolean refused, boolean newborn) {
      this(storageId, refused, newborn, Members.FIRST);
    }
  }

  /** The membership that a {@link HandshakeResponse} reports. */
  enum Members {
    /** The group still has its first voters, and the receiver is one of them. */
    FIRST,
    /** The members have changed, or the receiver is not one of the first voters. */
    CHANGED,
    /** The group was recovered from the loss of its majority, which removed the receiver. */
    RECOVERED
  }

  /**
   * A request that checks whether the sender's data directory was restored from an older copy.
   * Before it participates in Raft, a starting node sends its peers the term and the last log index
   * that it found on its disk.
   *
   * @param startId a random ID for this startup
   */
  record StartCheck(long startId, long term, long lastIndex) implements Frame {}

  /**
   * The response to a {@link StartCheck}.
   *
   * @param startId the startup ID from the request
   * @param hasLostData whether the responder has received a vote or acknowledgment from the
   *     starting node that is missing from that node's disk
   */
  record StartCheckReply(long startId, boolean hasLostData) implements Frame {}
}
