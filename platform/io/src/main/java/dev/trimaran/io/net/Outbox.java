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
 * The send queue of one peer. Any thread may add frames. The network's event loop writes all queued
 * frames to the channel and then flushes the channel once.
 */
final class Outbox implements Runnable {

  private static final int BATCH_BYTES = 64 << 10;

  private record Frame(int length, ByteBuffer[] parts) {}

  private final EventLoop loop;
  private final int maxBytes;
  private final FrameWriter writer = new FrameWriter();
  private final Queue<Frame> queue = new ConcurrentLinkedQueue<>();
  private final AtomicInteger bytes = new AtomicInteger();
  private final AtomicBoolean scheduled = new AtomicBoolean();
  private volatile @Nullable Channel channel;

  /** The number of batches written to the socket; only the event loop changes it. */
  private long batchesWritten;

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
    if (!scheduled.get() && scheduled.compareAndSet(false, true)) {
      loop.execute(this);
    }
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
    ByteBuf batch = null;
    int batchBytes = 0;
    for (Frame frame = queue.poll(); frame != null; frame = queue.poll()) {
      if (target == null) {
        bytes.addAndGet(-frame.length);
        continue;
      }
      if (batch == null) {
        int size = frame.length + FrameReader.HEADER_BYTES;
        batch = target.alloc().ioBuffer(Math.max(size, queue.isEmpty() ? size : BATCH_BYTES));
      }
      writer.write(batch, frame.length, frame.parts);
      batchBytes += frame.length;
      if (batch.readableBytes() >= BATCH_BYTES) {
        write(target, batch, batchBytes);
        batch = null;
        batchBytes = 0;
      }
    }
    if (target != null) {
      if (batch != null) {
        write(target, batch, batchBytes);
      }
      target.flush();
    }
  }

  private void write(Channel target, ByteBuf batch, int batchBytes) {
    target
        .write(batch)
        .addListener(done -> {
          batchesWritten++;
          bytes.addAndGet(-batchBytes);
        });
  }
}
