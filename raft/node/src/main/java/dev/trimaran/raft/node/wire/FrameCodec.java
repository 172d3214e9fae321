package dev.trimaran.raft.node.wire;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.codec.Decoder;
import dev.trimaran.base.codec.Encoder;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.Message;
import dev.trimaran.raft.core.model.SnapshotMeta;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes and decodes the network frames of one Raft group. A frame contains either a list of Raft
 * messages or a single non-Raft request or response, such as a handshake. {@link Frame} lists all
 * types.
 *
 * <p>The header is big-endian: version u8, kind u8, message count u16 (0 unless the frame contains
 * Raft messages), group ID u64, and the sender's storage ID u64. The storage ID is a random number
 * that identifies a node's data directory.
 */
public final class FrameCodec {

  static final int VERSION = 2;
  private static final int MESSAGES = 1;
  private static final int ASK = 2;
  private static final int ANSWER = 3;
  private static final int FAILED_ANSWER = 4;
  private static final int HANDSHAKE = 6;
  private static final int HANDSHAKE_RESPONSE = 7;
  private static final int ENTRIES_WANTED = 8;
  private static final int ENTRIES_FOUND = 9;
  private static final int START_CHECK = 10;
  private static final int START_CHECK_REPLY = 11;

  /** Replaces {@link #HANDSHAKE_RESPONSE} after a membership change. */
  private static final int CHANGED_HANDSHAKE_RESPONSE = 12;

  private static final int COUNT_OFFSET = 2;
  private static final int MAX_MESSAGES = 0xffff;
  private static final int BASE_CAPACITY_BYTES = 256;
  private static final int TARGET_FRAME_BYTES = 1 << 20;

  private static final int STORAGE_ID_OFFSET = 12;

  private final long group;
  private volatile long storageId;

  /**
   * Creates a codec for one group.
   *
   * @param storageId the storage ID of this node's data directory
   */
  public FrameCodec(long group, long storageId) {
    this.group = group;
    this.storageId = storageId;
  }

  /**
   * Returns the sender's storage ID from a frame that has been decoded successfully.
   *
   * @param frame a buffer in which the frame starts at the current position
   */
  public static long storageId(ByteBuffer frame) {
    return frame.getLong(frame.position() + STORAGE_ID_OFFSET);
  }

  /** Changes this node's storage ID. */
  public void storageId(long newStorage) {
    storageId = newStorage;
  }

  /**
   * Encodes messages in order, starting a new frame after about 1 MiB. Returns the parts of each
   * frame, which share large arrays with the messages.
   */
  public List<ByteBuffer[]> encode(List<Message> messages) {
    List<ByteBuffer[]> frames = new ArrayList<>(1);
    for (int next = 0; next < messages.size(); ) {
      var out = new GatheringEncoder(BASE_CAPACITY_BYTES + copiedBytes(messages.get(next)));
      header(MESSAGES, out);
      int first = next;
      while (next < messages.size()
          && next - first < MAX_MESSAGES
          && out.frameBytes() < TARGET_FRAME_BYTES) {
        MessageEncoder.encode(messages.get(next++), out);
      }
      ByteBuffer[] parts = out.parts();
      parts[0].putShort(COUNT_OFFSET, (short) (next - first));
      frames.add(parts);
    }
    return frames;
  }

  /** Encodes a request. */
  public ByteBuffer encode(Frame.Ask ask) {
    return header(ASK, BASE_CAPACITY_BYTES + ask.question().length)
        .i64(ask.id())
        .bytes32(ask.question())
        .toBuffer();
  }

  /** Encodes the response to a request. */
  public ByteBuffer encode(Frame.Answer answer) {
    return header(
            answer.failed() ? FAILED_ANSWER : ANSWER, BASE_CAPACITY_BYTES + answer.answer().length)
        .i64(answer.id())
        .bytes32(answer.answer())
        .toBuffer();
  }

  /** Encodes a request for entries. */
  public ByteBuffer encode(Frame.EntriesWanted wanted) {
    return header(ENTRIES_WANTED, BASE_CAPACITY_BYTES)
        .i64(wanted.id())
        .i64(wanted.first())
        .i64(wanted.last())
        .toBuffer();
  }

  /** Encodes the response to a request for entries. */
  public ByteBuffer encode(Frame.EntriesFound found) {
    Encoder out =
        header(ENTRIES_FOUND, BASE_CAPACITY_BYTES + size(found.entries()))
            .i64(found.id())
            .i64(found.first());
    MessageEncoder.entries(found.entries(), out);
    return out.toBuffer();
  }

  /** Encodes the handshake of a node that has not been admitted yet. */
  public ByteBuffer encode(Frame.Handshake handshake) {
    return header(HANDSHAKE, BASE_CAPACITY_BYTES).flag(handshake.rejoining()).toBuffer();
  }

  /** Encodes the response to a handshake. */
  public ByteBuffer encode(Frame.HandshakeResponse response) {
    if (response.members() != Frame.Members.FIRST) {
      return header(CHANGED_HANDSHAKE_RESPONSE, BASE_CAPACITY_BYTES)
          .i64(response.storageId())
          .flag(response.refused())
          .flag(response.members() == Frame.Members.RECOVERED)
          .toBuffer();
    }
    return header(HANDSHAKE_RESPONSE, BASE_CAPACITY_BYTES)
        .i64(response.storageId())
        .flag(response.refused())
        .flag(response.newborn())
        .toBuffer();
  }

  /** Encodes a startup check, which a node sends to find out whether it has lost data. */
  public ByteBuffer encode(Frame.StartCheck found) {
    return header(START_CHECK, BASE_CAPACITY_BYTES)
        .i64(found.startId())
        .i64(found.term())
        .i64(found.lastIndex())
        .toBuffer();
  }

  /** Encodes the response to a startup check. */
  public ByteBuffer encode(Frame.StartCheckReply startCheckReply) {
    return header(START_CHECK_REPLY, BASE_CAPACITY_BYTES)
        .i64(startCheckReply.startId())
        .flag(startCheckReply.hasLostData())
        .toBuffer();
  }

  /**
   * Decodes a frame.
   *
   * @throws DecodeException if the frame is invalid or belongs to another group or version
   */
  public Frame decode(ByteBuffer bytes) throws DecodeException {
    Decoder in = new Decoder(bytes);
    int version = in.u8();
    if (version != VERSION) {
      throw new DecodeException("frame version " + version + " is not supported");
    }
    int kind = in.u8();
    int count = in.u16();
    long frameGroup = in.i64();
    if (frameGroup != group) {
      throw new DecodeException("the frame belongs to group " + frameGroup);
    }
    in.i64();
    Frame frame =
        switch (kind) {
          case MESSAGES -> messages(count, in);
          case ASK -> new Frame.Ask(in.i64(), in.bytes32());
          case ANSWER -> new Frame.Answer(in.i64(), false, in.bytes32());
          case FAILED_ANSWER -> new Frame.Answer(in.i64(), true, in.bytes32());
          case HANDSHAKE -> new Frame.Handshake(in.flag());
          case ENTRIES_WANTED -> new Frame.EntriesWanted(in.i64(), in.i64(), in.i64());
          case ENTRIES_FOUND -> found(in);
          case HANDSHAKE_RESPONSE -> new Frame.HandshakeResponse(in.i64(), in.flag(), in.flag());
          case CHANGED_HANDSHAKE_RESPONSE ->
              new Frame.HandshakeResponse(
                  in.i64(),
                  in.flag(),
                  false,
                  in.flag() ? Frame.Members.RECOVERED : Frame.Members.CHANGED);
          case START_CHECK -> new Frame.StartCheck(in.i64(), in.i64(), in.i64());
          case START_CHECK_REPLY -> new Frame.StartCheckReply(in.i64(), in.flag());
          default -> throw new DecodeException("unknown frame kind " + kind);
        };
    in.end();
    return frame;
  }

  /** Encodes snapshot metadata for the header of a snapshot file. */
  public static byte[] encodeMeta(SnapshotMeta meta) {
    Encoder out = new Encoder(BASE_CAPACITY_BYTES);
    MessageEncoder.meta(meta, out);
    return out.copy();
  }

  /** Decodes the output of {@link #encodeMeta}. */
  public static SnapshotMeta decodeMeta(byte[] bytes) throws DecodeException {
    return MessageDecoder.meta(new Decoder(ByteBuffer.wrap(bytes)));
  }

  private static Frame.EntriesFound found(Decoder in) throws DecodeException {
    long id = in.i64();
    long first = in.i64();
    return new Frame.EntriesFound(id, first, MessageDecoder.entries(first, in));
  }

  private static Frame.Messages messages(int count, Decoder in) throws DecodeException {
    List<Message> messages = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      messages.add(MessageDecoder.decode(in));
    }
    return new Frame.Messages(messages);
  }

  private static int copiedBytes(Message message) {
    return switch (message) {
      case Message.AppendRequest append -> {
        int bytes = 0;
        for (Entry entry : append.entries()) {
          bytes += MessageEncoder.ENTRY_HEADER_BYTES + GatheringEncoder.copiedBytes(entry.data());
        }
        yield bytes;
      }
      case Message.ForwardedProposals forwarded -> {
        int bytes = 0;
        for (var proposal : forwarded.proposals()) {
          bytes += Long.BYTES + Integer.BYTES + GatheringEncoder.copiedBytes(proposal.data());
        }
        yield bytes;
      }
      case Message.SnapshotChunk chunk -> GatheringEncoder.copiedBytes(chunk.data());
      default -> BASE_CAPACITY_BYTES;
    };
  }

  private static int size(List<Entry> entries) {
    int bytes = 0;
    for (Entry entry : entries) {
      bytes += MessageEncoder.ENTRY_HEADER_BYTES + entry.data().length;
    }
    return bytes;
  }

  /** Starts a frame whose two bytes of message count are zero. */
  private Encoder header(int kind, int capacity) {
    return header(kind, new Encoder(capacity));
  }

  private Encoder header(int kind, Encoder out) {
    return out.u8(VERSION).u8(kind).u8(0).u8(0).i64(group).i64(storageId);
  }
}
