package dev.trimaran.raft.kv.api.reply;

import com.google.protobuf.Message;
import dev.trimaran.base.memory.Holder;
import dev.trimaran.base.memory.MemoryQueue;
import dev.trimaran.base.memory.Policy;
import dev.trimaran.base.memory.Reservation;
import dev.trimaran.raft.kv.txn.LazyMessage;
import dev.trimaran.raft.kv.txn.ResultBudget;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Counts the unsent messages of one stream. A transport reports only whether its queue is below a
 * threshold, so the threshold is one byte, and the window opens again when the queue is empty.
 *
 * <p>The callers must send one message at a time. This object's lock is never held while the
 * transport or the service is called.
 */
public final class SendWindow implements Holder, MemoryQueue.Request, AutoCloseable {

  /** A stream with this many unsent bytes must wait until its client has read them. */
  private static final int MAX_UNSENT_BYTES = 256 << 10;

  /** The same limit for the heap of the unsent messages, which matters for tiny messages. */
  private static final int MAX_UNSENT_HEAP_BYTES = 1 << 20;

  /** The heap that a transport needs for each queued message. */
  private static final int MESSAGE_OVERHEAD_BYTES = 256;

  private final ServerCallStreamObserver<?> client;
  private final CallMemory memory;
  private final Runnable onRoom;
  private final CallMemory.Hold hold;
  private final Reservation buffers;
  private final Reservation heap;
  private final AtomicBoolean isWaiting = new AtomicBoolean();
  private volatile boolean wasFull;
  private volatile boolean isClosed;

  /** The heap that was last denied, or 0. */
  private volatile long neededHeapBytes;

  /** The size of the messages that were last denied. */
  private volatile long neededBytes;

  private volatile MemoryQueue.@Nullable Waiter waiter;

  private record Totals(long bytes, long heapBytes) {}

  /** What the transport has received, and what it has written: {@code written <= sent}. */
  private volatile Totals sent = new Totals(0, 0);

  private volatile Totals written = sent;

  /**
   * Must be called on the gRPC handler's thread.
   *
   * @param hold is aborted if the client stalls
   * @param onRoom runs after a denial, when another attempt may succeed, but never within a call of
   *     this class
   */
  public SendWindow(
      ServerCallStreamObserver<?> client,
      CallMemory memory,
      CallMemory.Hold hold,
      Runnable onRoom) {
    this.hold = hold;
    this.client = client;
    this.memory = memory;
    this.onRoom = onRoom;
    this.buffers = memory.buffers().pool().newReservation();
    this.heap = memory.pool().newReservation();
    client.setOnReadyThreshold(1);
    client.setOnReadyHandler(() -> {
      releaseWritten();
      if (mayResume()) {
        onRoom.run();
      }
    });
  }

  public boolean hasRoom(long bytes) {
    if (!isOpen()) {
      return false;
    }
    boolean hasRoom = fits(bytes);
    if (!hasRoom) {
      awaitMemory(bytes);
    }
    return hasRoom;
  }

  private boolean fits(long bytes) {
    return (isFree(bytes) || memory.buffers().hasRoom(bytes))
        && (bytes == 0
            || neededHeapBytes == 0
            || neededHeapBytes <= memory.pool().availableBytes());
  }

  private boolean isOpen() {
    if (isFull()) {
      wasFull = true; // First, so that either the check below or the handler sees an empty queue.
      return !isClosed && !isFull();
    }
    return !isClosed;
  }

  private boolean isFull() {
    long overhead = heap.bytes();
    return overhead > 0
        && (buffers.bytes() >= MAX_UNSENT_BYTES
            || overhead >= MAX_UNSENT_HEAP_BYTES
            || memory.pool().availableBytes() == 0);
  }

  private boolean isFree(long bytes) {
    return bytes <= SendBuffers.FREE_BYTES && heap.bytes() == 0;
  }

  private void awaitMemory(long bytes) {
    neededBytes = bytes;
    if (!isClosed && !isWaiting.getAndSet(true)) {
      waiter = memory.await(bytes, Policy.RESPONSE_WAIT, this);
    }
  }

  /** The service reserves the memory itself, when it sends again. */
  @Override
  public boolean tryGrant(boolean isLastAttempt) {
    return isClosed || fits(neededBytes);
  }

  /** A stream never fails for waiting. After a timeout, its next attempt joins the line again. */
  @Override
  public void decided(boolean isGranted) {
    isWaiting.set(false);
    Thread.startVirtualThread(onRoom);
  }

  /** Sends all messages, or returns false and sends none. */
  public boolean trySend(List<? extends Message> messages) {
    if (!isOpen()) {
      return false;
    }
    long bytes = 0;
    long heapBytes = 0;
    for (Message message : messages) {
      bytes += message.getSerializedSize();
      heapBytes += MESSAGE_OVERHEAD_BYTES + LazyMessage.heapBytes(message);
    }
    if (!tryReserve(bytes, heapBytes)) {
      awaitMemory(bytes);
      return false;
    }
    if (bytes > SendBuffers.FREE_BYTES) {
      long position = sent.heapBytes();
      memory
          .queued()
          .add(messages.getLast(), bytes, () -> isClosed || written.heapBytes() > position);
    }
    transmit(messages, bytes, heapBytes);
    return true;
  }

  private boolean tryReserve(long bytes, long heapBytes) {
    if (isFree(bytes)) {
      buffers.add(bytes);
    } else if (!memory.buffers().tryReserve(buffers, bytes)) {
      return false;
    }
    if (heapBytes <= ResultBudget.FREE_BYTES) {
      heap.add(heapBytes);
    } else if (!heap.tryReserve(heapBytes)) {
      buffers.release(bytes);
      neededHeapBytes = heapBytes;
      return false;
    }
    neededHeapBytes = 0;
    return true;
  }

  /** Sends a small message even without room. The caller must limit the number of such messages. */
  public void send(Message message) {
    buffers.add(message.getSerializedSize());
    heap.add(MESSAGE_OVERHEAD_BYTES);
    transmit(List.of(message), message.getSerializedSize(), MESSAGE_OVERHEAD_BYTES);
  }

  private void transmit(List<? extends Message> messages, long bytes, long heapBytes) {
    messages.forEach(message -> Replies.send(client, message));
    Totals before = sent;
    sent = new Totals(before.bytes() + bytes, before.heapBytes() + heapBytes);
    if (!releaseWritten()) {
      memory.guard().watch(this, Policy.Stall.KV_STREAM);
    } else if (mayResume()) {
      // The handler may have run before this message was counted.
      Thread.startVirtualThread(onRoom);
    }
  }

  /** A tiny message needs no memory once the queue is empty, so its stream leaves the line. */
  private boolean mayResume() {
    MemoryQueue.Waiter waiting = waiter;
    if (isWaiting.get() && waiting != null && isFree(neededBytes) && waiting.cancel()) {
      isWaiting.set(false);
    } else if (!wasFull) {
      return false;
    }
    wasFull = false;
    return true;
  }

  /** Releases the memory of the sent messages, and returns true, if the queue is empty. */
  private boolean releaseWritten() {
    Totals upTo = sent;
    if (!client.isReady()) {
      return false;
    }
    synchronized (this) {
      if (upTo.heapBytes() > written.heapBytes()) {
        buffers.release(upTo.bytes() - written.bytes());
        heap.release(upTo.heapBytes() - written.heapBytes());
        written = upTo;
      }
    }
    return true;
  }

  @Override
  public long heldBytes() {
    long bytes = buffers.bytes() + heap.bytes();
    return bytes > SendBuffers.FREE_BYTES ? bytes : 0;
  }

  @Override
  public long progress() {
    return written.heapBytes();
  }

  /** The transport discards the queue of an aborted stream that is not read. */
  @Override
  public void evict() {
    hold.abort(memory.buffers().pool());
  }

  /** Call this when the transport has finished or canceled the stream. */
  @Override
  public void close() {
    isClosed = true;
    memory.guard().unwatch(this);
    MemoryQueue.Waiter waiting = waiter;
    if (waiting != null) {
      waiting.cancel();
    }
    buffers.close();
    heap.close();
  }
}
