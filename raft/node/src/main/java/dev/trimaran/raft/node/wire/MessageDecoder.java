package dev.trimaran.raft.node.wire;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.codec.Decoder;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.EntryKind;
import dev.trimaran.raft.core.model.Message;
import dev.trimaran.raft.core.model.Message.AppendRequest;
import dev.trimaran.raft.core.model.Message.AppendResponse;
import dev.trimaran.raft.core.model.Message.ForwardedProposals;
import dev.trimaran.raft.core.model.Message.ProposalsRefused;
import dev.trimaran.raft.core.model.Message.ReadIndexRequest;
import dev.trimaran.raft.core.model.Message.ReadIndexResponse;
import dev.trimaran.raft.core.model.Message.SnapshotChunk;
import dev.trimaran.raft.core.model.Message.SnapshotResponse;
import dev.trimaran.raft.core.model.Message.TimeoutNow;
import dev.trimaran.raft.core.model.Message.VoteRequest;
import dev.trimaran.raft.core.model.Message.VoteResponse;
import dev.trimaran.raft.core.model.Proposal;
import dev.trimaran.raft.core.model.Refusal;
import dev.trimaran.raft.core.model.SnapshotMeta;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Decodes the Raft messages that {@link MessageEncoder} has encoded. */
final class MessageDecoder {

  private static final EntryKind[] KINDS = EntryKind.values();
  private static final Refusal[] REFUSALS = Refusal.values();

  private MessageDecoder() {}

  static Message decode(Decoder in) throws DecodeException {
    int type = in.u8();
    long term = in.i64();
    return switch (type) {
      case MessageEncoder.VOTE_REQUEST ->
          new VoteRequest(term, in.flag(), in.flag(), in.i64(), in.i64());
      case MessageEncoder.VOTE_RESPONSE -> new VoteResponse(term, in.flag(), in.flag());
      case MessageEncoder.APPEND_REQUEST -> append(term, in);
      case MessageEncoder.APPEND_RESPONSE ->
          new AppendResponse(term, in.flag(), in.i64(), in.i64(), in.i64(), in.i64());
      case MessageEncoder.SNAPSHOT_CHUNK ->
          new SnapshotChunk(term, meta(in), in.i64(), in.bytes32(), in.flag());
      case MessageEncoder.SNAPSHOT_RESPONSE ->
          new SnapshotResponse(term, in.i64(), in.i64(), in.flag());
      case MessageEncoder.TIMEOUT_NOW -> new TimeoutNow(term);
      case MessageEncoder.FORWARDED_PROPOSALS -> new ForwardedProposals(term, proposals(in));
      case MessageEncoder.PROPOSALS_REFUSED ->
          new ProposalsRefused(term, ids(in), refusal(in), nodeOrNull(in));
      case MessageEncoder.READ_INDEX_REQUEST -> new ReadIndexRequest(term, in.i64());
      case MessageEncoder.READ_INDEX_RESPONSE -> new ReadIndexResponse(term, in.i64(), in.i64());
      case MessageEncoder.REJOIN_REQUEST -> new Message.RejoinRequest(term);
      case MessageEncoder.REJOIN_RESPONSE -> new Message.RejoinResponse(term, in.i64());
      default -> throw new DecodeException("unknown message type " + type);
    };
  }

  private static AppendRequest append(long term, Decoder in) throws DecodeException {
    long prevIndex = in.i64();
    long prevTerm = in.i64();
    long leaderCommit = in.i64();
    long readContext = in.i64();
    List<Entry> entries = entries(prevIndex + 1, in);
    return new AppendRequest(term, prevIndex, prevTerm, entries, leaderCommit, readContext);
  }

  static List<Entry> entries(long first, Decoder in) throws DecodeException {
    int count = in.count32(MessageEncoder.ENTRY_HEADER_BYTES);
    List<Entry> entries = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      int kind = in.u8();
      if (kind >= KINDS.length) {
        throw new DecodeException("unknown entry kind " + kind);
      }
      entries.add(new Entry(first + i, in.i64(), KINDS[kind], in.bytes32()));
    }
    return entries;
  }

  static SnapshotMeta meta(Decoder in) throws DecodeException {
    long index = in.i64();
    long term = in.i64();
    Set<NodeId> voters = nodes(in);
    Set<NodeId> outgoing = nodes(in);
    Set<NodeId> learners = nodes(in);
    if (voters.isEmpty()) {
      throw new DecodeException("the configuration has no voters");
    }
    return new SnapshotMeta(index, term, new Configuration(voters, outgoing, learners));
  }

  private static Set<NodeId> nodes(Decoder in) throws DecodeException {
    Set<NodeId> nodes = new TreeSet<>();
    for (int remaining = in.count32(Long.BYTES); remaining > 0; remaining--) {
      NodeId node = nodeOrNull(in);
      if (node == null) {
        throw new DecodeException("a node ID is zero");
      }
      nodes.add(node);
    }
    return nodes;
  }

  private static @Nullable NodeId nodeOrNull(Decoder in) throws DecodeException {
    long id = in.i64();
    return id == 0 ? null : new NodeId(id);
  }

  private static List<Proposal> proposals(Decoder in) throws DecodeException {
    int count = in.count32(Long.BYTES + Integer.BYTES);
    List<Proposal> proposals = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      proposals.add(new Proposal(in.i64(), in.bytes32()));
    }
    return proposals;
  }

  private static List<Long> ids(Decoder in) throws DecodeException {
    int count = in.count32(Long.BYTES);
    List<Long> ids = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      ids.add(in.i64());
    }
    return ids;
  }

  private static Refusal refusal(Decoder in) throws DecodeException {
    int ordinal = in.u8();
    if (ordinal >= REFUSALS.length) {
      throw new DecodeException("unknown rejection reason " + ordinal);
    }
    return REFUSALS[ordinal];
  }
}
