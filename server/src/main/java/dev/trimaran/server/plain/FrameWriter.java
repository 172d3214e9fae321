package dev.trimaran.server.plain;

import com.google.protobuf.MessageLite;
import dev.trimaran.base.Checks;
import dev.trimaran.raft.client.frame.Frames;
import dev.trimaran.server.admission.ClientConnection;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Sends the frames of one connection, on its event loop. A message is encoded only when the socket
 * takes more data, so a reply can overtake the messages of streams that have a backlog.
 */
final class FrameWriter {

  /** A message goes straight into direct buffers of this size, without a copy on the heap. */
  private static final int CHUNK_BYTES = 64 << 10;

  /** The unsent replies beyond which the client's requests are not read. */
  private static final int MAX_REPLY_BYTES = 256 << 10;

  /** Makes the limit apply to many empty replies too. */
  private static final int REPLY_OVERHEAD_BYTES = 128;

  /**
   * An optional message of a call, followed by frames that are already encoded.
   *
   * @param onWritten also runs if the frames are discarded
   */
  record Output(int id, @Nullable MessageLite message, byte[] frames, Runnable onWritten) {
    int bytes() {
      return frames.length
          + (message == null ? 0 : Frames.HEADER_BYTES + message.getSerializedSize());
    }
  }

  private final ChannelHandlerContext ctx;
  private final ClientConnection connection;
  private final Runnable onRepliesSent;
  private final Deque<Output> replies = new ArrayDeque<>();

  /** The backlog of each stream, in the order of their turns. No backlog is empty. */
  private final LinkedHashMap<Integer, Deque<Output>> streams = new LinkedHashMap<>();

  private long replyBytes;
  private boolean isScheduled;

  /** Runs {@code onRepliesSent} when {@link #hasReplyBacklog} becomes false. */
  FrameWriter(ChannelHandlerContext ctx, ClientConnection connection, Runnable onRepliesSent) {
    this.ctx = ctx;
    this.connection = connection;
    this.onRepliesSent = onRepliesSent;
  }

  /** Streams do not count, because their services wait until their messages have been written. */
  boolean hasReplyBacklog() {
    return replyBytes > MAX_REPLY_BYTES;
  }

  void reply(byte[] frames) {
    reply(new Output(0, null, frames, () -> {}));
  }

  void reply(Output output) {
    replyBytes += REPLY_OVERHEAD_BYTES + output.bytes();
    enqueue(replies, output);
  }

  void stream(Output output) {
    enqueue(streams.computeIfAbsent(output.id, id -> new ArrayDeque<>(2)), output);
  }

  private void enqueue(Deque<Output> queue, Output output) {
    queue.add(output);
    connection.replyQueued(output.bytes());
    schedule();
  }

  /** Discards the backlog of a stream that its client has canceled. */
  void discard(int id) {
    Deque<Output> backlog = streams.remove(id);
    if (backlog != null) {
      backlog.forEach(output -> done(output.bytes(), output.onWritten));
    }
  }

  /** Continues soon. The replies that are already queued on the event loop share one flush. */
  void schedule() {
    if (!isScheduled && !ctx.executor().isShutdown()) {
      isScheduled = true;
      ctx.executor().execute(this::writeQueued);
    }
  }

  /** Streams get one turn in each pass, so that replies cannot starve them either. */
  private void writeQueued() {
    isScheduled = false;
    boolean hadBacklog = hasReplyBacklog();
    if (takesMore()) {
      while (!replies.isEmpty() && takesMore()) {
        Output next = replies.removeFirst();
        replyBytes -= REPLY_OVERHEAD_BYTES + next.bytes();
        write(next);
      }
      for (boolean isFirst = true;
          !streams.isEmpty() && (isFirst || takesMore());
          isFirst = false) {
        Deque<Output> backlog = streams.pollFirstEntry().getValue();
        Output next = backlog.removeFirst();
        if (!backlog.isEmpty()) {
          streams.put(next.id, backlog);
        }
        write(next);
      }
      ctx.flush();
    }
    if (hadBacklog && !hasReplyBacklog()) {
      onRepliesSent.run();
    }
  }

  /** A closed connection takes everything, so that all calls end. */
  private boolean takesMore() {
    return ctx.channel().isWritable() || !ctx.channel().isActive();
  }

  private void write(Output output) {
    int bytes = output.bytes();
    Runnable onWritten = output.onWritten;
    var out = new Chunks(bytes);
    boolean isComplete = false;
    try {
      if (ctx.channel().isActive()) {
        if (output.message != null) {
          out.write(Frames.header(Frames.MESSAGE, output.id, output.message.getSerializedSize()));
          output.message.writeTo(out);
        }
        out.write(output.frames);
        isComplete = true;
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      ctx.write(out.chunk).addListener(_ -> done(bytes, onWritten));
      if (!isComplete) {
        ctx.close(); // No frame can follow an incomplete one.
      }
    }
  }

  private void done(int bytes, Runnable onWritten) {
    connection.replySent(bytes);
    onWritten.run();
  }

  /** Writes all chunks to the channel, except for the last. */
  private final class Chunks extends OutputStream {
    private ByteBuf chunk = Unpooled.EMPTY_BUFFER;
    private int unallocatedBytes;

    Chunks(int bytes) {
      unallocatedBytes = bytes;
    }

    @Override
    public void write(int value) {
      write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
      for (int copied = 0; copied < length; ) {
        if (!chunk.isWritable()) {
          Checks.argument(unallocatedBytes > 0, "a message is longer than its declared size");
          int size = Math.min(CHUNK_BYTES, unallocatedBytes);
          unallocatedBytes -= size;
          ByteBuf full = chunk;
          chunk = ctx.alloc().directBuffer(size, size);
          if (full.isReadable()) {
            ctx.write(full);
          }
        }
        int part = Math.min(length - copied, chunk.writableBytes());
        chunk.writeBytes(bytes, offset + copied, part);
        copied += part;
      }
    }
  }
}
