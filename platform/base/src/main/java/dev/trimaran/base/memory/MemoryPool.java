package dev.trimaran.base.memory;

import static dev.trimaran.base.memory.Policy.Part.ESSENTIAL_MARGIN;
import static dev.trimaran.base.memory.Policy.Part.LARGE_MARGIN;
import static dev.trimaran.base.memory.Policy.Part.SMALL_MARGIN;

import dev.trimaran.base.Checks;
import dev.trimaran.base.memory.Policy.Part;
import dev.trimaran.base.memory.Purpose.Kind;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;

/**
 * The part of a {@link MemoryAccount} that one purpose uses. This class is thread-safe.
 *
 * <p>Pools of the kinds {@code WORK} and {@code DIRECT} compete for one limit. As it approaches,
 * large reservations fail first, then small reservations, and essential reservations last. Each
 * pool also has a guaranteed minimum, so that the clients of one role cannot lock out another role.
 */
public final class MemoryPool {

  /** The maximum size of a small reservation. */
  public static final int SMALL_BYTES = 64 << 10;

  /** Up to this size, the number of calls bounds the memory of their messages. */
  public static final int TINY_BYTES = 8 << 10;

  private static final long RECLAIMABLE_POOLS =
      Arrays.stream(Purpose.values()).filter(each -> each.kind() == Kind.RECLAIMABLE).count();

  private final MemoryAccount account;
  private final Purpose purpose;
  private final AtomicLong kindBytes;
  private final AtomicLong usedBytes = new AtomicLong();
  private final AtomicLong largeBytes = new AtomicLong();
  private final AtomicLong denials = new AtomicLong();

  MemoryPool(MemoryAccount account, Purpose purpose, AtomicLong kindBytes) {
    this.account = account;
    this.purpose = purpose;
    this.kindBytes = kindBytes;
  }

  /** Reserves bytes. Returns false and reserves nothing if they do not fit. */
  public boolean tryReserve(long bytes) {
    return tryReserve(bytes, marginFor(bytes));
  }

  /** Returns whether {@link #tryReserve} would succeed now. This does not count as a denial. */
  public boolean fits(long bytes) {
    return bytes <= Math.max(0, room(kindBytes.get(), marginFor(bytes)));
  }

  private static Part marginFor(long bytes) {
    return bytes <= SMALL_BYTES ? SMALL_MARGIN : LARGE_MARGIN;
  }

  /** Reserves bytes for a probe, a peer, a lease renewal or a deletion, which have a reserve. */
  public boolean tryReserveEssential(long bytes) {
    return tryReserve(bytes, ESSENTIAL_MARGIN);
  }

  /** Counts bytes that cannot be rejected, such as a committed entry, even beyond the limit. */
  public void add(long bytes) {
    kindBytes.addAndGet(bytes);
    long used = usedBytes.addAndGet(bytes);
    if (bytes < 0) {
      Checks.that(used >= 0, "no more is released than was reserved", -bytes, used - bytes);
      account.released();
    }
  }

  public void release(long bytes) {
    add(-bytes);
  }

  /** Creates an empty reservation for one call, connection or data structure. */
  public Reservation newReservation() {
    return newReservation(change -> {});
  }

  /** Creates a reservation that reports each change of its size, for a limit within this pool. */
  public Reservation newReservation(LongConsumer onChange) {
    return new Reservation(this, onChange);
  }

  Purpose purpose() {
    return purpose;
  }

  public long usedBytes() {
    return usedBytes.get();
  }

  /** Marks used bytes as part of a large message, or unmarks them if the number is negative. */
  public void markLarge(long bytes) {
    largeBytes.addAndGet(bytes);
  }

  public long largeBytes() {
    return largeBytes.get();
  }

  /** Returns the used bytes that no holder has {@linkplain #markLarge marked as large}. */
  public long smallBytes() {
    return usedBytes() - largeBytes.get();
  }

  /** Returns the size of the largest reservation that would succeed now. */
  public long availableBytes() {
    return Math.max(0, room(kindBytes.get(), LARGE_MARGIN));
  }

  /** Returns the size of the largest essential reservation that would succeed now. */
  public long availableEssentialBytes() {
    return Math.max(0, room(kindBytes.get(), ESSENTIAL_MARGIN));
  }

  /** Returns the size that this pool may have now. It is constant only for stored data. */
  public long allowanceBytes() {
    return Math.max(0, usedBytes() + room(kindBytes.get(), LARGE_MARGIN));
  }

  /**
   * Returns how many bytes the owner should free now. Work in progress has an excess only after
   * data or {@link #add} has taken its memory. Each pool then frees the same fraction.
   */
  public long excessBytes() {
    Kind kind = purpose.kind();
    long total = kindBytes.get();
    if (kind == Kind.DATA || kind == Kind.RECLAIMABLE) {
      return Math.max(0, -room(total, LARGE_MARGIN));
    }
    long excess = total - account.limitBytes(kind);
    long used = usedBytes();
    return excess <= 0 || used <= guaranteedBytes()
        ? 0
        : (long) Math.ceil((double) excess * used / total);
  }

  /** Counts a request that was delayed or rejected without a call of {@link #tryReserve}. */
  public void countDenial() {
    denials.incrementAndGet();
  }

  /** Returns how often memory has been denied. */
  public long denials() {
    return denials.get();
  }

  /** Returns the part of an error message that names the limit and says what to do. */
  public String describeLimit() {
    return "the node's memory for "
        + purpose.label()
        + " is limited to "
        + Math.ceilDiv(allowanceBytes(), 1 << 20)
        + (purpose.kind() == Kind.DATA
            ? " MiB; give the node a larger heap"
            : " MiB at the moment; retry later, request less at a time, or give the node a larger"
                + " heap");
  }

  private boolean tryReserve(long bytes, Part margin) {
    while (true) {
      long total = kindBytes.get();
      if (bytes > 0 && bytes > room(total, margin)) {
        countDenial();
        return false;
      }
      if (kindBytes.compareAndSet(total, total + bytes)) {
        usedBytes.addAndGet(bytes);
        return true;
      }
    }
  }

  /** Returns by how much this pool may grow, or a negative number if it is too large. */
  private long room(long total, Part margin) {
    Kind kind = purpose.kind();
    long used = usedBytes();
    if (kind == Kind.DATA) {
      return account.plan().dataBytes(purpose) - used;
    }
    long limit = account.limitBytes(kind);
    if (kind == Kind.RECLAIMABLE) {
      return Math.max(limit / RECLAIMABLE_POOLS - used, limit - total);
    }
    long reclaimable = kind == Kind.WORK ? account.usedBytes(Kind.RECLAIMABLE) : 0;
    long shared = limit - total - reclaimable - margin.of(plannedBytes());
    long guaranteed =
        margin == ESSENTIAL_MARGIN
            ? Part.GUARANTEED_ESSENTIAL.of(plannedBytes())
            : guaranteedBytes();
    return Math.max(shared, guaranteed - used);
  }

  private long guaranteedBytes() {
    return Part.GUARANTEED.of(plannedBytes());
  }

  private long plannedBytes() {
    MemoryPlan plan = account.plan();
    return purpose.kind() == Kind.DIRECT ? plan.directBytes() : plan.workBytes();
  }
}
