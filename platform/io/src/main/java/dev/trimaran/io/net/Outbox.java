package dev.trimaran.io.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import java.nio.ByteBuffer;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The send queue of one peer. Any thread may add frames. The network's event loop copies the queued
 * frames into network buffers as the socket drains, so a slow peer holds little direct memory.
 */
final class Outbox implements Runnable {

  private static final int BATCH_BYTES = 64 << 10;
  private static final int MAX_BUFFERED_BYTES = 512 << 10;
  private static final int EXPECTED_HEADER_BYTES = 16 * FrameReader.HEADER_BYTES;

  /** A frame, and how much of it has been copied for which channel. */
  private static final class Frame {
    private final int length;
    private final ByteBuffer[] parts;
    private @Nullable Channel channel;
    private int remaining;
    private int part;
    private int offset;

    Frame(int length, ByteBuffer[] parts) {
      this.length = length;
      this.parts = parts;
      this.remaining = length;
    }

    int copyTo(ByteBuf into, int maxBytes) {
      int total = Math.min(remaining, maxBytes);
      for (int left = total; left > 0; ) {
        ByteBuffer source = parts[part];
        int count = Math.min(left, source.remaining() - offset);
        into.writeBytes(source.slice(source.position() + offset, count));
        left -= count;
        offset += count;
        if (offset == source.remaining()) {
          part++;
          offset = 0;
        }
      }
      remaining -= total;
      return total;
    }
  }

  private final EventLoop loop;
  private final int maxBytes;
  private final FrameWriter writer = new FrameWriter();
  private final Queue<Frame> queue = new ConcurrentLinkedQueue<>();
  private final AtomicInteger bytes = new AtomicInteger();
  private final AtomicBoolean scheduled = new AtomicBoolean();
  private volatile @Nullable Channel channel;

  /** The number of batches written to the socket; only the event loop changes it. */
  private long batchesWritten;

  /** The payload in network buffers that the socket has not accepted yet; at most {@code bytes}. */
  private int bufferedBytes;

  /** The frame that has been copied in part, or null. */
  private @Nullable Frame current;

  Outbox(EventLoop loop, int maxBytes) {
    this.loop = loop;
    this.maxBytes = maxBytes;
  }

  /** Sets the channel for subsequent frames. While it is null, frames are dropped. */
  void channel(@Nullable Channel newChannel) {
    channel = newChannel;
  }

  @Nullable Channel channel() {
    return channel;
  }

  boolean add(int length, ByteBuffer... parts) {
    if (channel == null) {
      return false;
    }
    if (bytes.addAndGet(length) > maxBytes) {
      bytes.addAndGet(-length);
      return false;
    }
    queue.add(new Frame(length, parts));
    schedule();
    return true;
  }

  /** Returns the number of bytes that have not yet been written to the socket. */
  int queuedBytes() {
    return bytes.get();
  }

  long batchesWritten() {
    return batchesWritten;
  }

  @Override
  public void run() {
    scheduled.set(false);
    Channel target = channel;
    if (current != null && current.channel != target) {
      bytes.addAndGet(-current.remaining); // a new connection must start with a whole frame
      current = null;
    }
    if (target == null) {
      for (Frame frame = queue.poll(); frame != null; frame = queue.poll()) {
        bytes.addAndGet(-frame.length);
      }
      return;
    }
    while (bufferedBytes < MAX_BUFFERED_BYTES && hasFrames() && channel == target) {
      writeBatch(target);
    }
    target.flush();
  }

  private boolean hasFrames() {
    return current != null || !queue.isEmpty();
  }

  private void schedule() {
    if (!scheduled.get() && scheduled.compareAndSet(false, true)) {
      loop.execute(this);
    }
  }

  private void writeBatch(Channel target) {
    int size = Math.min(BATCH_BYTES, bytes.get() - bufferedBytes + EXPECTED_HEADER_BYTES);
    ByteBuf batch = target.alloc().ioBuffer(size);
    int payloadBytes = fill(batch, target);
    bufferedBytes += payloadBytes;
    target
        .write(batch)
        .addListener(done -> {
          batchesWritten++;
          bufferedBytes -= payloadBytes;
          bytes.addAndGet(-payloadBytes);
          if (hasFrames() && !loop.isShuttingDown()) {
            schedule();
          }
        });
  }

  /** Copies frames into a buffer, and returns the number of bytes without the headers. */
  private int fill(ByteBuf batch, Channel target) {
    int payloadBytes = 0;
    while (hasFrames() && batch.readableBytes() + FrameReader.HEADER_BYTES < BATCH_BYTES) {
      Frame frame = current;
      if (frame == null) {
        frame = queue.remove();
        frame.channel = target;
        writer.writeHeader(batch, frame.length, frame.parts);
      }
      payloadBytes += frame.copyTo(batch, BATCH_BYTES - batch.readableBytes());
      current = frame.remaining == 0 ? null : frame;
    }
    return payloadBytes;
  }
}
