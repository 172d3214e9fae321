package dev.trimaran.events.node.machine;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.events.core.model.CheckpointPiece;
import dev.trimaran.events.core.state.EventState;
import dev.trimaran.events.node.storage.EventIndex;
import dev.trimaran.events.node.table.EventTable;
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

/**
 * A snapshot of the event store, produced as a stream of chunks. The snapshot consists of the
 * format version (i32) and three pieces, each prefixed with its length (i32): the {@link
 * EventState}, the table and the index. The last two name their files, and contain only what has no
 * file yet. The events themselves are stored only in the log.
 */
final class EventSnapshot implements StateMachine.Snapshot {

  private static final int FORMAT = 2;
  private static final int CHUNK_BYTES = 256 << 10;
  private static final ByteBuffer EMPTY = ByteBuffer.allocate(0);

  private static final CheckpointPiece NO_PIECE = new CheckpointPiece(0, _ -> EMPTY);

  private final Runnable onClose;

  private Iterator<CheckpointPiece> pieces;
  private CheckpointPiece piece = NO_PIECE;
  private int nextPart;

  /** The bytes that precede {@link #nextPart} and have not been returned yet. */
  private ByteBuffer unsent;

  EventSnapshot(List<CheckpointPiece> pieces, Runnable onClose) {
    this.pieces = pieces.iterator();
    this.onClose = onClose;
    unsent = ByteBuffer.allocate(4).putInt(FORMAT).flip();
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
        piece = pieces.next();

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
    unsent = EMPTY;
    piece = NO_PIECE;
    pieces = List.<CheckpointPiece>of().iterator();
    onClose.run();
  }

  // ---- restoring

  /** Restores a state, a table and an index, which must be empty. */
  static void restore(InputStream from, EventState state, EventTable table, EventIndex index)
      throws IOException {
    DataInputStream in = new DataInputStream(new BufferedInputStream(from, 1 << 16));
    int format = in.readInt();
    if (format != FORMAT) {
      throw new ReplayNeededException(
          "the checkpoint has format " + format + ", but this release reads only format " + FORMAT);
    }
    try {
      state.restore(piece(in));
      table.restore(piece(in));
    } catch (DecodeException e) {
      throw new ReplayNeededException("the checkpoint is unusable: " + e.getMessage());
    }
    if (!index.restore(state.nextPosition(), piece(in))) {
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
