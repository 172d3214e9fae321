package dev.trimaran.events.node.budget;

import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.events.node.model.ReadMeter;
import java.io.IOException;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.ToLongFunction;

/**
 * The bytes that one call holds in a {@link Budget}. This class is thread-safe, and a closed claim
 * stays empty.
 */
public final class Claim implements AutoCloseable {

  /**
   * How long a line may stand still. It exceeds the time that a stalled client keeps its memory.
   */
  static final Duration WAIT_TIMEOUT = Duration.ofSeconds(25);

  /** The bytes that a read may allocate uncounted while it runs. Its result is always counted. */
  private static final int FREE_READ_BYTES = 16 << 10;

  /** The buffers that a read of small events may use while large pages have filled the budget. */
  private static final int BRIEF_READ_BYTES = 384 << 10;

  private static final int MIN_PAGE_BYTES = 16 << 10;

  /** A page is so small that this many pages fit into the free memory. */
  private static final int SPARE_PAGES = 8;

  private final Budget budget;
  private volatile long heldBytes;
  private boolean closed;
  private boolean awaitsClient;

  /** A read without side effects, which can be repeated. */
  public interface Read<P> {
    P read(int maxBytes) throws IOException;
  }

  Claim(Budget budget) {
    this.budget = budget;
  }

  public long bytes() {
    return heldBytes;
  }

  /** Reserves more bytes, unless they do not fit or other calls already wait for as many. */
  public boolean tryReserve(long bytes) {
    return bytes == 0 || (!budget.hasLine(heldBytes + bytes) && tryReserveFirst(bytes));
  }

  private boolean tryReserveFirst(long bytes) {
    return budget.tryReserve(heldBytes, bytes) && keep(bytes);
  }

  boolean tryReserveEssential(long bytes) {
    return budget.tryReserveEssential(bytes) && keep(bytes);
  }

  /** Reserves more bytes at once, or throws a {@link BusyException}. */
  public void reserve(long bytes) {
    if (!tryReserve(bytes)) {
      throw budget.busy(bytes);
    }
  }

  /** Waits until more bytes are reserved, or throws a {@link BusyException}. */
  public void await(long bytes, BooleanSupplier isCancelled) throws InterruptedException {
    await(bytes, WAIT_TIMEOUT, isCancelled);
  }

  void await(long bytes, Duration timeout, BooleanSupplier isCancelled)
      throws InterruptedException {
    if (!tryReserve(bytes)) {
      budget.await(heldBytes, bytes, timeout, isCancelled);
      keep(bytes);
    }
  }

  /**
   * Replaces the content of this claim with a page. While memory is scarce, the page is smaller
   * than {@code maxBytes}, or is delayed.
   *
   * @param size returns the heap that a page retains
   * @throws BusyException if the memory does not become free
   */
  public <P> P read(int maxBytes, Read<P> read, ToLongFunction<P> size, BooleanSupplier isCancelled)
      throws IOException, InterruptedException {
    set(0);
    boolean hasWaited = false;
    while (true) {
      long spareBytes = Math.max(MIN_PAGE_BYTES, budget.freeBytes() / SPARE_PAGES);
      LongPredicate grow = hasWaited ? this::tryReserveFirst : this::tryGrowRead;
      long neededBytes;
      try (var ignored = ReadMeter.bind(heldBytes + FREE_READ_BYTES, grow)) {
        P page = read.read((int) Math.min(maxBytes, spareBytes));
        neededBytes = size.applyAsLong(page);
        boolean isReserved =
            neededBytes <= heldBytes + CallMemory.TINY_BYTES || grow.test(neededBytes - heldBytes);
        if (isReserved && (hasWaited || mayKeepPage(neededBytes))) {
          set(neededBytes);
          return page;
        }
        neededBytes = Math.max(neededBytes, heldBytes);
      } catch (ReadMeter.Exhausted e) {
        neededBytes = e.bytes();
      }
      set(0);
      await(neededBytes, isCancelled);
      hasWaited = true;
    }
  }

  private boolean tryGrowRead(long bytes) {
    return heldBytes + bytes <= BRIEF_READ_BYTES
        ? budget.tryReserveBriefly(bytes) && keep(bytes)
        : tryReserve(bytes);
  }

  private boolean mayKeepPage(long bytes) {
    return bytes <= MemoryPool.SMALL_BYTES
        || !(budget.hasLine(bytes) || budget.isFullWithout(heldBytes));
  }

  /** Counts more bytes, even beyond the limit. */
  public synchronized void add(long bytes) {
    set(heldBytes + bytes);
  }

  public synchronized void release(long bytes) {
    set(Math.max(0, heldBytes - bytes));
  }

  /** Sets the size, even beyond the limit. */
  public synchronized void set(long bytes) {
    if (!closed) {
      budget.add(bytes - heldBytes);
      heldBytes = bytes;
    }
  }

  /**
   * Records that only the client can free this memory, until {@link #clientResponded} is called.
   *
   * @param evict fails the call. It runs on another thread if the client takes too long
   */
  public synchronized void awaitClient(Consumer<BusyException> evict) {
    if (!closed && !awaitsClient) {
      awaitsClient = true;
      budget.stalled.add(this, evict);
    }
  }

  public synchronized void clientResponded() {
    if (awaitsClient) {
      awaitsClient = false;
      budget.stalled.remove(this);
    }
  }

  @Override
  public synchronized void close() {
    set(0);
    clientResponded();
    closed = true;
  }

  private synchronized boolean keep(long bytes) {
    if (closed) {
      budget.add(-bytes);
    } else {
      heldBytes = heldBytes + bytes;
    }
    return true;
  }
}
