package dev.trimaran.raft.kv.api;

import com.google.protobuf.Message;
import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.MemoryPlan;
import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.base.memory.Reservation;
import dev.trimaran.raft.kv.machine.KvReader;
import dev.trimaran.raft.kv.model.KvError;
import dev.trimaran.raft.kv.txn.LazyMessage;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The memory of the store's calls. A call that can last as long as its client likes keeps its heap
 * in a {@link Hold}, and is aborted if the node needs that heap for its data.
 */
final class CallMemory {

  /** A brief excess, such as a large batch of log entries, aborts no call. */
  private static final int MAX_EXCESS_TICKS = 3;

  private static final int TICKS_PER_WARNING = 300;
  private static final Logger LOG = LoggerFactory.getLogger(CallMemory.class);

  private final KvReader reader;
  private final MemoryPlan plan;
  private final MemoryPool pool;
  private final SendBuffers buffers;
  private final QueuedResponses queued;
  private final Set<Hold> holds = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean hasWarned = new AtomicBoolean();
  private final Set<SendWindow> windows = ConcurrentHashMap.newKeySet();
  private long seenDenials;
  private long ticks;
  private int excessTicks;

  CallMemory(MemoryAccount account, KvReader reader) {
    this.reader = reader;
    this.plan = account.plan();
    this.pool = account.pool(Purpose.KV_CALLS);
    this.buffers = new SendBuffers(account);
    this.queued = new QueuedResponses(reader, pool);
  }

  MemoryPlan plan() {
    return plan;
  }

  MemoryPool pool() {
    return pool;
  }

  /** Returns the open windows, which add and remove themselves. */
  Set<SendWindow> windows() {
    return windows;
  }

  QueuedResponses queued() {
    return queued;
  }

  SendBuffers buffers() {
    return buffers;
  }

  /** Returns "too many requests". Clients match that text, so only the log can name the limit. */
  StatusRuntimeException rejection(MemoryPool exhausted) {
    if (!hasWarned.getAndSet(true)) {
      LOG.warn("the key-value store is rejecting requests: {}", exhausted.describeLimit());
    }
    return Statuses.of(KvError.TOO_MANY_REQUESTS);
  }

  /** Returns the error for a request that had no effect, and whose response can never be sent. */
  StatusRuntimeException tooLarge() {
    return Status.RESOURCE_EXHAUSTED
        .withDescription(
            "trimaran: the response would exceed this node's limit of "
                + (buffers.maxMessageBytes() >> 20)
                + " MiB for one message; request fewer keys at a time, or give the node a larger heap")
        .asRuntimeException();
  }

  /** Returns an empty hold. {@code abort} must end the call, and must not block. */
  Hold hold(Consumer<Status> abort) {
    return new Hold(abort);
  }

  /** Must be called from a single thread, several times per second. */
  void tick(long now) {
    ticks++;
    if (ticks % TICKS_PER_WARNING == 0) {
      hasWarned.set(false);
    }
    queued.tick();
    buffers.wake();
    long denials = buffers.pool().denials();
    boolean isMemoryShort = denials > seenDenials || pool.availableBytes() == 0;
    seenDenials = denials;
    windows.forEach(window -> window.abortIfStalled(now, isMemoryShort));
    for (Hold hold : holds) {
      if (!hold.coverFreedVersions()) {
        hold.abort(pool);
      }
    }
    excessTicks = pool.excessBytes() > 0 ? excessTicks + 1 : 0;
    if (excessTicks >= MAX_EXCESS_TICKS) {
      abortLargest();
    }
  }

  private void abortLargest() {
    record Sized(Hold hold, long bytes) {}
    List<Sized> all =
        holds.stream()
            .map(hold -> new Sized(hold, hold.memory.bytes()))
            .sorted(Comparator.comparingLong(Sized::bytes).reversed())
            .toList();
    long heldBytes = all.stream().mapToLong(Sized::bytes).sum();
    long excess = Math.min(pool.excessBytes(), heldBytes - plan.workBytes() / 4);
    for (Sized each : all) {
      if (excess <= 0) {
        return;
      }
      each.hold().abort(pool);
      excess -= each.bytes();
    }
  }

  /** The heap of one call. This class is thread-safe. */
  final class Hold implements AutoCloseable {

    private final Reservation memory = pool.newReservation();
    private final Consumer<Status> onAbort;
    private long maxRetainedBytes;
    private long retainedBytes;
    private long initialFreedBytes;
    private boolean isClosed;

    private Hold(Consumer<Status> onAbort) {
      this.onAbort = onAbort;
    }

    /** Reserves bytes, but leaves an eighth of the work share to short requests. */
    synchronized boolean tryReserve(long bytes) {
      long margin = plan.workBytes() / 8;
      if (pool.usedBytes() + bytes > margin && pool.availableBytes() < bytes + margin) {
        pool.countDenial();
        return false;
      }
      if (isClosed || !memory.tryReserve(bytes)) {
        return false;
      }
      holds.add(this);
      return true;
    }

    /** Reserves the heap of a response that cannot be sent at once. */
    boolean tryKeep(Message response) {
      retain(response instanceof LazyMessage ? reader.sizeBytes() : response.getSerializedSize());
      return tryReserve(LazyMessage.heapBytes(response));
    }

    void release(long bytes) {
      memory.release(bytes);
    }

    /**
     * Records that the call now refers to versions of at most this size. They cost nothing until
     * the store frees versions, which this call may then be keeping alive.
     */
    synchronized void retain(long maxBytes) {
      memory.release(retainedBytes);
      retainedBytes = 0;
      maxRetainedBytes = maxBytes;
      initialFreedBytes = reader.freedBytes();
    }

    private synchronized boolean coverFreedVersions() {
      long growth =
          Math.min(maxRetainedBytes, reader.freedBytes() - initialFreedBytes) - retainedBytes;
      retainedBytes += growth;
      return growth == 0 || isClosed || tryReserve(growth);
    }

    void abort(MemoryPool exhausted) {
      close();
      onAbort.accept(
          Status.UNAVAILABLE.withDescription(
              "trimaran: the call was aborted to free its memory: " + exhausted.describeLimit()));
    }

    @Override
    public synchronized void close() {
      isClosed = true;
      holds.remove(this);
      memory.close();
    }
  }
}
