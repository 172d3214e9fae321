package dev.trimaran.raft.kv.api.reply;

import com.google.protobuf.Message;
import dev.trimaran.base.memory.Holder;
import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.MemoryGuard;
import dev.trimaran.base.memory.MemoryPlan;
import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.MemoryQueue;
import dev.trimaran.base.memory.MemoryQueue.Line;
import dev.trimaran.base.memory.Policy.Part;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.base.memory.Reservation;
import dev.trimaran.base.port.Clock;
import dev.trimaran.raft.kv.api.errors.Statuses;
import dev.trimaran.raft.kv.machine.KvReader;
import dev.trimaran.raft.kv.model.KvError;
import dev.trimaran.raft.kv.txn.LazyMessage;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The memory of the store's calls. A call that can last as long as its client likes keeps its heap
 * in a {@link Hold}, and is aborted if the node needs that heap for its data.
 */
public final class CallMemory {

  private static final int TICKS_PER_WARNING = 300;
  private static final Logger LOG = LoggerFactory.getLogger(CallMemory.class);

  private final KvReader reader;
  private final MemoryPlan plan;
  private final MemoryPool pool;
  private final SendBuffers buffers;
  private final QueuedResponses queued;
  private final Set<Hold> holds = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean hasWarned = new AtomicBoolean();
  private final MemoryGuard guard;

  /**
   * The lines of small, ordinary and oversized responses, so that none waits behind a larger kind.
   */
  private final List<Line> lines;

  private long ticks;

  public CallMemory(MemoryAccount account, KvReader reader, Clock clock) {
    this.reader = reader;
    this.plan = account.plan();
    this.pool = account.pool(Purpose.KV_CALLS);
    this.buffers = new SendBuffers(account);
    this.queued = new QueuedResponses(reader, pool);
    this.guard =
        account.guard(
            clock::nanoTime,
            (delay, task) ->
                CompletableFuture.delayedExecutor(
                        delay.toNanos(), TimeUnit.NANOSECONDS, Thread::startVirtualThread)
                    .execute(task));
    this.lines = Stream.generate(() -> new Line(buffers.pool())).limit(3).toList();
  }

  public MemoryPlan plan() {
    return plan;
  }

  public MemoryPool pool() {
    return pool;
  }

  MemoryGuard guard() {
    return guard;
  }

  /** Waits for the memory of a response. */
  MemoryQueue.Waiter await(long bytes, Duration timeout, MemoryQueue.Request request) {
    buffers.pool().countDenial();
    int large = bytes > Part.OVERSIZED_REPLY.of(plan.directBytes()) ? 2 : 1;
    Line line = lines.get(bytes <= MemoryPool.SMALL_BYTES ? 0 : large);
    return guard.await(line, bytes, timeout, request);
  }

  QueuedResponses queued() {
    return queued;
  }

  public SendBuffers buffers() {
    return buffers;
  }

  /** Returns "too many requests". Clients match that text, so only the log can name the limit. */
  public StatusRuntimeException rejection(MemoryPool exhausted) {
    if (!hasWarned.getAndSet(true)) {
      LOG.warn("the key-value store is rejecting requests: {}", exhausted.describeLimit());
    }
    return Statuses.of(KvError.TOO_MANY_REQUESTS);
  }

  /** Returns the error for a request that had no effect, and whose response can never be sent. */
  public StatusRuntimeException tooLarge() {
    return Status.RESOURCE_EXHAUSTED
        .withDescription(
            "trimaran: the response would exceed this node's limit of "
                + (buffers.maxMessageBytes() >> 20)
                + " MiB for one message; request fewer keys at a time, or give the node a larger heap")
        .asRuntimeException();
  }

  /** Returns an empty hold. {@code abort} must end the call, and must not block. */
  public Hold hold(Consumer<Status> abort) {
    return new Hold(abort);
  }

  /** Must be called from a single thread, several times per second. */
  public void tick() {
    ticks++;
    if (ticks % TICKS_PER_WARNING == 0) {
      hasWarned.set(false);
    }
    queued.tick();
    for (Hold hold : holds) {
      if (!hold.coverFreedVersions()) {
        hold.abort(pool);
      }
    }
  }

  /** Forgets the calls that no transport has canceled. */
  public void close() {
    holds.forEach(Hold::close);
  }

  /** The heap of one call. This class is thread-safe. */
  public final class Hold implements Holder, AutoCloseable {

    private final Reservation memory = pool.newReservation();
    private final Consumer<Status> onAbort;
    private long maxRetainedBytes;
    private long retainedBytes;
    private long initialFreedBytes;
    private boolean isClosed;

    private Hold(Consumer<Status> onAbort) {
      this.onAbort = onAbort;
    }

    /** Reserves bytes, but leaves a part of the work share to short requests. */
    public synchronized boolean tryReserve(long bytes) {
      long margin = Part.MANY_CALLS.of(plan.workBytes());
      if (pool.usedBytes() + bytes > margin && pool.availableBytes() < bytes + margin) {
        pool.countDenial();
        return false;
      }
      if (isClosed || !memory.tryReserve(bytes)) {
        return false;
      }
      holds.add(this);
      guard.addBorrower(this, Purpose.KV_CALLS);
      return true;
    }

    /** Reserves the heap of a response that cannot be sent at once. */
    public boolean tryKeep(Message response) {
      retain(response instanceof LazyMessage ? reader.sizeBytes() : response.getSerializedSize());
      return tryReserve(LazyMessage.heapBytes(response));
    }

    public void release(long bytes) {
      memory.release(bytes);
    }

    /**
     * Records that the call now refers to versions of at most this size. They cost nothing until
     * the store frees versions, which this call may then be keeping alive.
     */
    public synchronized void retain(long maxBytes) {
      memory.release(retainedBytes);
      retainedBytes = 0;
      maxRetainedBytes = maxBytes;
      initialFreedBytes = reader.freedBytes();
    }

    private synchronized boolean coverFreedVersions() {
      long growth =
          Math.min(maxRetainedBytes, reader.freedBytes() - initialFreedBytes) - retainedBytes;
      if (growth == 0 || isClosed) {
        return true;
      }
      boolean isCovered = tryReserve(growth);
      retainedBytes += isCovered ? growth : 0;
      return isCovered;
    }

    @Override
    public long heldBytes() {
      return memory.bytes();
    }

    @Override
    public void evict() {
      abort(pool);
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
      guard.removeBorrower(this);
      memory.close();
    }
  }
}
