package dev.trimaran.server.admission;

import io.netty.buffer.ByteBuf;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/** The data that keeps arriving for a request while the request waits for memory. */
public final class HeldInput {
  private final ClientConnection connection;

  /** The capacity of each chunk is reserved. No chunk is empty between calls. */
  private final Deque<ByteBuf> chunks = new ArrayDeque<>(0);

  private int reservedBytes;

  public HeldInput(ClientConnection connection) {
    this.connection = connection;
  }

  public int bytes() {
    return reservedBytes;
  }

  /** Takes all readable bytes. Returns false if the request must be rejected. */
  public boolean tryAdd(ByteBuf data) {
    while (data.isReadable()) {
      if (chunks.isEmpty() || !chunks.getLast().isWritable()) {
        int size =
            Math.clamp(
                Math.max(reservedBytes, data.readableBytes()), 256, IncomingMessage.CHUNK_BYTES);
        if (!connection.admission.buffers.pool.tryReserve(size)) {
          return false;
        }
        reservedBytes += size;
        chunks.add(connection.allocator().directBuffer(size, size));
      }
      chunks
          .getLast()
          .writeBytes(data, Math.min(data.readableBytes(), chunks.getLast().writableBytes()));
    }
    return true;
  }

  /** Returns why {@link #tryAdd} has failed. */
  public String describeLimit() {
    return connection.admission.buffers.pool.describeLimit();
  }

  /** Offers the data to a reader until the reader leaves some of it, or calls {@link #clear}. */
  public void drainTo(Consumer<ByteBuf> reader) {
    while (!chunks.isEmpty()) {
      ByteBuf first = chunks.getFirst().retain();
      try {
        reader.accept(first);
        if (chunks.isEmpty() || first.isReadable()) {
          return;
        }
        removeFirst();
      } finally {
        first.release();
      }
    }
  }

  public void clear() {
    while (!chunks.isEmpty()) {
      removeFirst();
    }
  }

  private void removeFirst() {
    ByteBuf first = chunks.removeFirst();
    reservedBytes -= first.capacity();
    connection.admission.buffers.pool.release(first.capacity());
    first.release();
  }
}
