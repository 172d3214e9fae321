package dev.trimaran.events.node.budget;

import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.base.port.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * The part of a pool that one stage of the calls may use. A large claim may grow only while the
 * other claims are within that part, so a single event can exceed it. This class is thread-safe.
 */
public final class Budget {

  /** The account does not report that another purpose has freed memory. */
  private static final long POLL_NANOS = 10_000_000;

  /** How often a call that is not first in line checks for its cancellation and its timeout. */
  private static final long CHECK_NANOS = 250_000_000;

  private static final int SIZE_CLASSES = 5;

  private final MemoryAccount account;
  private final Purpose.Kind kind;
  private final MemoryPool pool;
  private final int divisor;
  private final String use;
  private final Clock clock;
  private final AtomicLong usedBytes = new AtomicLong();
  private final AtomicInteger waiting = new AtomicInteger();

  /**
   * Claims of similar size wait in one line, so that a huge claim does not delay smaller claims.
   */
  private final List<Line> lines = Stream.generate(Line::new).limit(SIZE_CLASSES).toList();

  final StalledClients stalled;

  private static final class Line {
    final Queue<Thread> threads = new ConcurrentLinkedQueue<>();
    final AtomicLong served = new AtomicLong();

    void wakeFirst() {
      LockSupport.unpark(threads.peek());
    }
  }

  Budget(MemoryAccount account, Purpose purpose, int divisor, String use, Clock clock) {
    this.account = account;
    this.kind = purpose.kind();
    this.pool = account.pool(purpose);
    this.divisor = divisor;
    this.use = use;
    this.clock = clock;
    this.stalled = new StalledClients(account, purpose, clock);
  }

  public Claim newClaim() {
    return new Claim(this);
  }

  /** Returns this budget's part of what the pool may have now. */
  public long limitBytes() {
    return pool.allowanceBytes() / divisor;
  }

  /** Returns what is left of {@link #limitBytes}. The result is negative if it is exceeded. */
  public long unusedBytes() {
    return limitBytes() - usedBytes.get();
  }

  /** Returns the unused bytes that no other stage has taken. */
  long freeBytes() {
    return Math.min(unusedBytes(), pool.availableBytes());
  }

  /** Returns the largest reservation that would succeed after the caches have shrunk. */
  long obtainableBytes() {
    return pool.availableBytes()
        + (kind == Purpose.Kind.WORK ? account.usedBytes(Purpose.Kind.RECLAIMABLE) : 0);
  }

  /** Counts a rejection and describes it. */
  public BusyException busy(long bytes) {
    pool.countDenial();
    return new BusyException(
        "this node is too busy to reserve "
            + bytes
            + " bytes for "
            + use
            + ": "
            + pool.describeLimit());
  }

  boolean hasLine(long claimBytes) {
    return waiting.get() > 0 && !line(claimBytes).threads.isEmpty();
  }

  /** Reserves more bytes for a claim that already has {@code heldBytes}. */
  boolean tryReserve(long heldBytes, long bytes) {
    if (heldBytes + bytes > MemoryPool.SMALL_BYTES
        && (isFullWithout(heldBytes) || bytes > pool.availableBytes())) {
      pool.countDenial();
      return false;
    }
    return pool.tryReserve(bytes) && count(bytes);
  }

  /** Reserves bytes that are released again before the call waits for anything. */
  boolean tryReserveBriefly(long bytes) {
    return pool.tryReserve(bytes) && count(bytes);
  }

  boolean tryReserveEssential(long bytes) {
    return pool.tryReserveEssential(bytes) && count(bytes);
  }

  boolean isFullWithout(long heldBytes) {
    return usedBytes.get() - heldBytes >= limitBytes();
  }

  private boolean count(long bytes) {
    usedBytes.addAndGet(bytes);
    return true;
  }

  /** Counts bytes even beyond the limit, or releases them if the number is negative. */
  void add(long bytes) {
    if (bytes == 0) {
      return;
    }
    pool.add(bytes);
    count(bytes);
    if (bytes < 0 && waiting.get() > 0) {
      lines.forEach(Line::wakeFirst);
    }
  }

  /** Waits in line and reserves bytes. The timeout starts again whenever the line moves. */
  void await(long heldBytes, long bytes, Duration timeout, BooleanSupplier isCancelled)
      throws InterruptedException {
    Line line = line(heldBytes + bytes);
    Thread self = Thread.currentThread();
    long served = line.served.get();
    long since = clock.nanoTime();
    waiting.incrementAndGet();
    line.threads.add(self);
    try {
      while (true) {
        boolean isFirst = self.equals(line.threads.peek());
        if (isFirst && (tryReserve(heldBytes, bytes) || tryDisplaceCaches(heldBytes, bytes))) {
          line.served.incrementAndGet();
          return;
        }
        if (served != line.served.get()) {
          served = line.served.get();
          since = clock.nanoTime();
        }
        if (bytes > account.limitBytes(kind)
            || isCancelled.getAsBoolean()
            || clock.nanoTime() - since > timeout.toNanos()) {
          throw busy(bytes);
        }
        LockSupport.parkNanos(isFirst ? POLL_NANOS : CHECK_NANOS);
        if (Thread.interrupted()) {
          throw new InterruptedException();
        }
      }
    } finally {
      line.threads.remove(self);
      waiting.decrementAndGet();
      line.wakeFirst();
    }
  }

  /** Caches shrink only after work has grown, so count the bytes first and then wait for them. */
  private boolean tryDisplaceCaches(long heldBytes, long bytes) {
    if (isFullWithout(heldBytes) || pool.availableBytes() == 0 || bytes > obtainableBytes()) {
      return false;
    }
    add(bytes);
    for (long waited = 0; waited < 4 * CHECK_NANOS; waited += POLL_NANOS) {
      long caches = kind == Purpose.Kind.WORK ? account.usedBytes(Purpose.Kind.RECLAIMABLE) : 0;
      if (account.usedBytes(kind) + caches <= account.limitBytes(kind)) {
        return true;
      }
      LockSupport.parkNanos(POLL_NANOS);
    }
    add(-bytes);
    return false;
  }

  /** The first line is for small claims, and each further line for four times the size. */
  private Line line(long claimBytes) {
    int bits = Long.SIZE - Long.numberOfLeadingZeros(claimBytes / MemoryPool.SMALL_BYTES);
    return lines.get(Math.min(SIZE_CLASSES - 1, (bits + 1) / 2));
  }
}
