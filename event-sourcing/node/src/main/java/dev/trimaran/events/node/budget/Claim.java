package dev.trimaran.events.node.budget;

import dev.trimaran.base.memory.Holder;
import dev.trimaran.base.memory.Policy;
import dev.trimaran.base.memory.Reservation;
import dev.trimaran.events.node.model.ReadMeter;
import java.io.IOException;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** A call's {@link Reservation} within a {@link Budget}. This class is thread-safe. */
public final class Claim implements Holder, AutoCloseable {

  /** The bytes that a read may allocate uncounted while it runs. Its result is always counted. */
  private static final int FREE_READ_BYTES = 16 << 10;

  /** The buffers that a read of small events may use while large pages have filled the budget. */
  private static final int BRIEF_READ_BYTES = 384 << 10;

  private static final int MIN_PAGE_BYTES = 16 << 10;

  /** A page is so small that this many pages fit into the free memory. */
  private static final int SPARE_PAGES = 8;

  private final Budget budget;
  private final Reservation held;

  /** Fails the call. It is set while only the client can free this memory. */
  private volatile @Nullable Consumer<BusyException> onEvicted;

  /** A read without side effects, which can be repeated. */
  public interface Read<P> {
    P read(int maxBytes) throws IOException;
  }

  Claim(Budget budget, Reservation held) {
    this.budget = budget;
    this.held = held;
  }

  public long bytes() {
    return held.bytes();
  }

  /** Reserves more bytes, unless they do not fit or other calls already wait for as many. */
  public boolean tryReserve(long bytes) {
    return bytes == 0 || (!budget.hasLine(bytes() + bytes) && tryReserveFirst(bytes));
  }

  private boolean tryReserveFirst(long bytes) {
    return budget.tryReserve(held, bytes);
  }

  boolean tryReserveEssential(long bytes) {
    return held.tryReserveEssential(bytes);
  }

  /** Reserves more bytes at once, or throws a {@link BusyException}. */
  public void reserve(long bytes) {
    if (!tryReserve(bytes)) {
      throw budget.busy(bytes);
    }
  }

  /** Waits until more bytes are reserved, or throws a {@link BusyException}. */
  public void await(long bytes, BooleanSupplier isCancelled) throws InterruptedException {
    await(bytes, Policy.RESPONSE_WAIT, isCancelled);
  }

  void await(long bytes, Duration timeout, BooleanSupplier isCancelled)
      throws InterruptedException {
    if (!tryReserve(bytes)) {
      budget.await(held, bytes, timeout, isCancelled);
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
      try {
        P page =
            ReadMeter.scope(bytes() + FREE_READ_BYTES, grow)
                .call(() -> read.read((int) Math.min(maxBytes, spareBytes)));
        neededBytes = size.applyAsLong(page);
        boolean isReserved =
            neededBytes <= bytes() + CallMemory.TINY_BYTES || grow.test(neededBytes - bytes());
        if (isReserved && (hasWaited || mayKeepPage(neededBytes))) {
          set(neededBytes);
          return page;
        }
        neededBytes = Math.max(neededBytes, bytes());
      } catch (ReadMeter.Exhausted e) {
        neededBytes = e.bytes();
      }
      set(0);
      await(neededBytes, isCancelled);
      hasWaited = true;
    }
  }

  private boolean tryGrowRead(long bytes) {
    return bytes() + bytes <= BRIEF_READ_BYTES ? held.tryReserve(bytes) : tryReserve(bytes);
  }

  private boolean mayKeepPage(long bytes) {
    return bytes <= CallMemory.TINY_BYTES
        || !(budget.hasLine(bytes) || budget.isFullFor(bytes, bytes()));
  }

  /** Counts more bytes, even beyond the limit. */
  public void add(long bytes) {
    held.add(bytes);
  }

  public void release(long bytes) {
    held.release(bytes);
  }

  /** Sets the size, even beyond the limit. */
  public void set(long bytes) {
    held.set(bytes);
  }

  /**
   * Records that only the client can free this memory, until {@link #clientResponded} is called.
   *
   * @param evict fails the call. It runs on another thread if the client takes too long
   */
  public void awaitClient(Consumer<BusyException> evict) {
    onEvicted = evict;
    budget.guard.watch(this, budget.stall);
  }

  public void clientResponded() {
    if (onEvicted != null) {
      onEvicted = null;
      budget.guard.unwatch(this);
    }
  }

  @Override
  public long heldBytes() {
    return onEvicted == null ? 0 : bytes();
  }

  @Override
  public void evict() {
    Consumer<BusyException> fail = onEvicted;
    if (fail != null) {
      BusyException reason = budget.stalled(bytes());
      Thread.startVirtualThread(() -> fail.accept(reason)); // It may wait for the call's lock.
    }
  }

  @Override
  public void close() {
    held.close();
    clientResponded();
  }
}
