package dev.trimaran.events.node.budget;

import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.MemoryGuard;
import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.MemoryQueue;
import dev.trimaran.base.memory.MemoryQueue.Line;
import dev.trimaran.base.memory.Policy;
import dev.trimaran.base.memory.Policy.Part;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.base.memory.Reservation;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * The part of a pool that one stage of the calls may use. A large claim may grow only while the
 * other claims are within that part, so a single event can exceed it. This class is thread-safe.
 */
public final class Budget {

  private static final int SIZE_CLASSES = 5;

  private final MemoryAccount account;
  private final Purpose.Kind kind;
  private final MemoryPool pool;
  private final Part part;
  private final String use;
  private final AtomicLong usedBytes = new AtomicLong();

  /**
   * Claims of similar size wait in one line, so that a huge claim does not delay smaller claims.
   */
  private final List<Line> lines;

  final MemoryGuard guard;
  final Policy.Stall stall;

  Budget(MemoryAccount account, MemoryGuard guard, Purpose purpose, Part part, String use) {
    this.account = account;
    this.guard = guard;
    this.kind = purpose.kind();
    this.pool = account.pool(purpose);
    this.part = part;
    this.use = use;
    this.lines = Stream.generate(() -> new Line(pool)).limit(SIZE_CLASSES).toList();
    this.stall = kind == Purpose.Kind.DIRECT ? Policy.Stall.SENT_EVENTS : Policy.Stall.EVENTS;
  }

  public Claim newClaim() {
    return new Claim(this, pool.newReservation(usedBytes::addAndGet));
  }

  /** Returns this budget's part of what the pool may have now. */
  public long limitBytes() {
    return part.of(pool.allowanceBytes());
  }

  /** Returns what is left of {@link #limitBytes}. The result is negative if it is exceeded. */
  public long unusedBytes() {
    return limitBytes() - usedBytes.get();
  }

  long usedBytes() {
    return usedBytes.get();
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

  /** Makes the ports delay further messages while these bytes are in use. */
  void markLarge(long bytes) {
    if (bytes != 0) {
      pool.markLarge(bytes);
    }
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

  BusyException stalled(long bytes) {
    return new BusyException(
        "this node is too busy to hold "
            + bytes
            + " bytes for a client that has stopped reading or sending: "
            + pool.describeLimit());
  }

  boolean hasLine(long claimBytes) {
    return !line(claimBytes).isEmpty();
  }

  /** Reserves more bytes, whether or not other claims wait. */
  boolean tryReserve(Reservation claim, long bytes) {
    long total = claim.bytes() + bytes;
    if (isFullFor(total, claim.bytes())
        || (total > MemoryPool.SMALL_BYTES && bytes + marginBytes(claim) > pool.availableBytes())) {
      pool.countDenial();
      return false;
    }
    return claim.tryReserve(bytes);
  }

  /**
   * Pages and copies can wait, but parsed events and Raft's entries cannot. While large appends are
   * being written, the claims that can wait therefore leave as much free as they hold.
   */
  private long marginBytes(Reservation claim) {
    boolean canWait = part == Part.EVENT_PAGES || part == Part.EVENT_WRITES;
    return canWait && pool.largeBytes() > 0 ? usedBytes.get() - claim.bytes() : 0;
  }

  /**
   * A small claim may exceed the limit. A small page may not if the pool's free memory is below the
   * limit, because a read can wait, and an append that has been parsed cannot.
   */
  boolean isFullFor(long claimBytes, long heldBytes) {
    boolean isSmall = claimBytes <= MemoryPool.SMALL_BYTES;
    if (isSmall && (part != Part.EVENT_PAGES || claimBytes <= CallMemory.TINY_BYTES)) {
      return false;
    }
    long limit = limitBytes();
    return usedBytes.get() - heldBytes >= limit && (!isSmall || pool.availableBytes() < limit);
  }

  /** Waits in line and reserves bytes. The timeout starts again whenever the line moves. */
  void await(Reservation claim, long bytes, Duration timeout, BooleanSupplier isCancelled)
      throws InterruptedException {
    if (bytes > account.limitBytes(kind)) {
      throw busy(bytes);
    }
    BlockingQueue<Boolean> decision = new ArrayBlockingQueue<>(1);
    var request =
        new MemoryQueue.Request() {
          @Override
          public boolean tryGrant(boolean isLastAttempt) {
            return claim.isClosed() || tryReserve(claim, bytes);
          }

          @Override
          public void decided(boolean isGranted) {
            decision.add(isGranted);
          }
        };
    MemoryQueue.Waiter waiter = guard.await(line(claim.bytes() + bytes), bytes, timeout, request);
    try {
      Boolean isGranted = null;
      while (isGranted == null && !isCancelled.getAsBoolean()) {
        isGranted = decision.poll(Policy.TICK.toNanos(), TimeUnit.NANOSECONDS);
      }
      if (isGranted == null || !isGranted || claim.isClosed()) {
        throw busy(bytes);
      }
    } finally {
      waiter.cancel();
    }
  }

  /** The first line is for small claims, and each further line for four times the size. */
  private Line line(long claimBytes) {
    int bits = Long.SIZE - Long.numberOfLeadingZeros(claimBytes / MemoryPool.SMALL_BYTES);
    return lines.get(Math.min(SIZE_CLASSES - 1, (bits + 1) / 2));
  }
}
