package dev.trimaran.cache.node.listener;

import dev.trimaran.base.memory.Policy.Part;
import dev.trimaran.cache.core.protocol.reply.Chunks.Chunk;
import dev.trimaran.cache.core.protocol.reply.Reply;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import java.util.ArrayDeque;

/**
 * Tracks the replies that a client has not read yet. The server keeps executing the client's
 * requests even if replies are waiting, because a client may send a whole pipeline before it reads
 * anything. The replies are buffered, up to a limit on the total across all clients. Above that
 * limit, a client with many unsent replies is paused until it reads some of them.
 *
 * <p>The replies wait on the heap, in chunks that clients share. Only the piece that is being
 * written to the socket is in direct memory.
 */
final class UnsentReplies {

  /** The total size of the unsent replies of all of a listener's clients. */
  static final class Total {
    private long bytes;
    private int pendingWrites;
    private long directBytes;

    long directBytes() {
      return directBytes;
    }
  }

  /** The unsent bytes from which a client is paused if the total is above its limit. */
  private static final int MANY_BYTES = 1 << 20;

  private static final int MIN_PIECE_BYTES = 1 << 10;
  private static final int MAX_PIECE_BYTES = 256 << 10;

  private final CacheListener listener;
  private final Total total;
  private final Channel channel;
  private final OutputLimitCheck backlog = new OutputLimitCheck();
  private boolean listening;
  private final Runnable onProgress;
  private ArrayDeque<Chunk> queue = new ArrayDeque<>(0);

  /** The number of bytes of the first chunk that have been written. */
  private int offset;

  private long queuedBytes;

  /** The size of the piece that the socket has not accepted completely, or 0. */
  private int pendingBytes;

  private long writtenBytes;
  private long stuckBytes;
  private long stuckSinceNanos;

  UnsentReplies(CacheListener listener, Total total, Channel channel, Runnable onProgress) {
    this.onProgress = onProgress;
    this.listener = listener;
    this.total = total;
    this.channel = channel;
  }

  long bytes() {
    return queuedBytes + pendingBytes;
  }

  /** Returns the number of bytes ever passed to the socket. */
  long writtenBytes() {
    return writtenBytes;
  }

  /** Returns whether all replies have been passed to the socket. */
  boolean isDrained() {
    return queuedBytes == 0;
  }

  /** Writes or queues the replies, and clears the buffer. */
  void write(Reply reply) {
    int length = reply.length();
    listener.traffic().wrote(length);
    if (bytes() == 0
        && reply.isContiguous()
        && (length <= MIN_PIECE_BYTES || length <= pieceBytes())) {
      ByteBuf piece = channel.alloc().directBuffer(length).writeBytes(reply.array(), 0, length);
      reply.clear();
      writePiece(piece);
    } else {
      reply.drainTo(queue::add);
      countQueued(length);
      drain();
    }
  }

  /**
   * Pieces shrink as more sockets are full. Their sum is then a harmonic series, which stays near a
   * quarter of the direct memory even if 10,000 clients stop reading.
   */
  private int pieceBytes() {
    long share = Part.CACHE_UNSENT_REPLIES.of(listener.heap().account().plan().directBytes());
    return Math.clamp(share / (total.pendingWrites + 8), MIN_PIECE_BYTES, MAX_PIECE_BYTES);
  }

  private void drain() {
    while (queuedBytes > 0 && pendingBytes == 0) {
      // Pieces of equal size avoid a separate packet for the last few bytes.
      int size = (int) Math.ceilDiv(queuedBytes, Math.ceilDiv(queuedBytes, pieceBytes()));
      ByteBuf piece = channel.alloc().directBuffer(size);
      while (piece.readableBytes() < size) {
        Chunk first = queue.getFirst();
        int length = Math.min(first.length() - offset, size - piece.readableBytes());
        piece.writeBytes(first.array(), first.offset() + offset, length);
        offset += length;
        if (offset == first.length()) {
          offset = 0;
          queue.removeFirst().release();
        }
      }
      countQueued(-size);
      if (queuedBytes == 0) {
        discard();
      }
      writePiece(piece);
    }
  }

  private void writePiece(ByteBuf piece) {
    int size = piece.readableBytes();
    writtenBytes += size;
    ChannelFuture write = channel.writeAndFlush(piece);
    if (write.isSuccess()) {
      return;
    }
    pendingBytes = size;
    total.pendingWrites++;
    total.directBytes += size;
    write.addListener(
        done -> listener.commands().exclusively(() -> written(size, done.isSuccess())));
  }

  private void written(int size, boolean succeeded) {
    pendingBytes = 0;
    total.pendingWrites--;
    total.directBytes -= size;
    if (succeeded) {
      drain();
      onProgress.run();
    } else {
      discard();
      channel.close();
    }
  }

  private void countQueued(long bytes) {
    queuedBytes += bytes;
    total.bytes += bytes;
  }

  /** Returns the number of pending socket writes and queued chunks. */
  int writes() {
    return queue.size() + (pendingBytes > 0 ? 1 : 0);
  }

  /** Returns whether another request may be executed. */
  boolean hasRoom() {
    return queuedBytes == 0
        || (!listener.heap().isTight()
            && (queuedBytes < MANY_BYTES || total.bytes < listener.limits().waitingBytes()));
  }

  /** Frees the queue. */
  void discard() {
    queue.forEach(Chunk::release);
    queue = new ArrayDeque<>(0);
    offset = 0;
    countQueued(-queuedBytes);
  }

  /**
   * Returns whether the client should be disconnected because it has read nothing for too long
   * while its requests are paused. Such a client may be blocked sending requests, while the server
   * is waiting for it to read replies. Without this check, they would wait for each other forever.
   *
   * @param hasRequests whether the client has unexecuted requests
   */
  boolean isStuck(boolean hasRequests, long nowNanos) {
    long now = bytes();
    if (!hasRequests || hasRoom() || now < stuckBytes || stuckSinceNanos == 0) {
      stuckSinceNanos = nowNanos;
    }
    stuckBytes = now;
    boolean stuck = nowNanos - stuckSinceNanos > listener.limits().stuckSeconds() * 1_000_000_000L;
    if (stuck) {
      listener
          .log()
          .info("closing a client that is not reading its replies ({} bytes unsent)", now);
      listener.traffic().countOutputLimitDisconnect();
    }
    return stuck;
  }

  /** Sets whether the client is a Pub/Sub subscriber, to which different limits apply. */
  void listening(boolean value) {
    listening = value;
  }

  /**
   * Resets the timer for the soft {@link OutputLimit} if the client's unsent replies are back
   * within that limit. Call this before sending more replies.
   */
  void updateSoftLimit() {
    backlog.update(limit(), bytes());
  }

  /**
   * Returns whether the client's unsent replies exceed the hard {@link OutputLimit}, or have
   * exceeded the soft limit for too long.
   *
   * @param additionalBytes additional bytes that have not been written to the channel yet
   */
  boolean exceeds(int additionalBytes, long nowNanos) {
    return backlog.exceeds(limit(), bytes() + additionalBytes, nowNanos);
  }

  private OutputLimit limit() {
    return listening ? listener.limits().pubsub() : listener.limits().normal();
  }
}
