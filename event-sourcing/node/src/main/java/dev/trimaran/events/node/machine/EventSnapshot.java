package dev.trimaran.events.node.machine;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.events.core.model.CheckpointPiece;
import dev.trimaran.events.core.state.EventState;
import dev.trimaran.events.node.model.IndexSink;
import dev.trimaran.raft.node.StateMachine;
import dev.trimaran.raft.node.model.ReplayNeededException;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of the event store, produced as a stream of chunks. The snapshot consists of the
 * format version (i32), the event count (i64), and a sequence of byte arrays, called pieces. Each
 * piece is prefixed with its length (i32). The first piece holds the part of the index that has not
 * been written to index files. The remaining pieces hold the {@link EventState}. The events
 * themselves are stored only in the log.
 */
final class EventSnapshot implements StateMachine.Snapshot {

  private static final int FORMAT = 1;
  private static final int CHUNK_BYTES = 256 << 10;
  private static final ByteBuffer EMPTY = ByteBuffer.allocate(0);

  private static final CheckpointPiece NO_PIECE = new CheckpointPiece(0, unused -> EMPTY);

  private final Runnable onClose;

  /** The first piece, until it is started. */
  private @Nullable CheckpointPiece index;

  private Iterator<CheckpointPiece> pieces;
  private CheckpointPiece piece = NO_PIECE;
  private int nextPart;

  /** The bytes that precede {@link #nextPart} and have not been returned yet. */
  private ByteBuffer unsent;

  EventSnapshot(EventState state, CheckpointPiece index, Runnable onClose) {
    this.index = index;
    this.onClose = onClose;
    unsent = ByteBuffer.allocate(12).putInt(FORMAT).putLong(state.nextPosition()).flip();
    pieces = state.checkpoint();
  }

  @Override
  public byte[] next() {
    ByteBuffer chunk = ByteBuffer.allocate(CHUNK_BYTES);
    while (chunk.hasRemaining()) {
      if (unsent.hasRemaining()) {
        move(unsent, chunk);
      } else if (nextPart < piece.parts()) {
        unsent = piece.part().apply(nextPart++);
      } else if (pieces.hasNext()) {
        piece = index == null ? pieces.next() : index;
        index = null;
        nextPart = 0;
        unsent = ByteBuffer.allocate(4).putInt(piece.length()).flip();
      } else {
        return Arrays.copyOf(chunk.array(), chunk.position());
      }
    }
    return chunk.array();
  }

  private static void move(ByteBuffer from, ByteBuffer to) {
    int count = Math.min(from.remaining(), to.remaining());
    to.put(from.slice(from.position(), count));
    from.position(from.position() + count);
  }

  @Override
  public void close() {
    index = null;
    unsent = EMPTY;
    piece = NO_PIECE;
    pieces = List.<CheckpointPiece>of().iterator();
    onClose.run();
  }

  // ---- restoring

  /** Restores the index and the given state, which must be empty. */
  static void restore(InputStream from, EventState state, IndexSink index) throws IOException {
    DataInputStream in = new DataInputStream(new BufferedInputStream(from, 1 << 16));
    int format = in.readInt();
    if (format != FORMAT) {
      throw new ReplayNeededException(
          "the checkpoint has format " + format + ", but this release reads only format " + FORMAT);
    }
    long events = in.readLong();
    ByteBuffer captured = piece(in);
    try {
      for (int piece = 0; piece < EventState.pieces(); piece++) {
        state.restore(piece, piece(in));
      }
    } catch (DecodeException e) {
      throw new ReplayNeededException("the checkpoint is unusable: " + e.getMessage());
    }
    if (!index.restore(events, captured)) {
      throw new ReplayNeededException("the index on disk is corrupt or incomplete");
    }
  }

  private static ByteBuffer piece(DataInputStream in) throws IOException {
    int length = in.readInt();
    byte[] piece = in.readNBytes(Math.max(0, length));
    if (piece.length != length) {
      throw new EOFException("the checkpoint is truncated");
    }
    return ByteBuffer.wrap(piece);
  }
}
