package dev.trimaran.base.memory;

import dev.trimaran.base.memory.Purpose.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.concurrent.atomic.AtomicLongArray;
import org.jspecify.annotations.Nullable;

/**
 * The requests that wait for memory. Each {@link Line} is served in order. Lines are independent,
 * so that a later stage of a call never waits behind an earlier stage, or a small request behind a
 * large one. A waiter fails only if its line has stood still for the waiter's timeout, so a burst
 * takes as long as it needs. This class is thread-safe, and is passed the time.
 */
public final class MemoryQueue {

  /**
   * What a waiter wants. The guard calls these methods on its own thread, so they must not block.
   */
  public interface Request {
    /** Takes the memory, or returns false without reserving or releasing anything. */
    boolean tryGrant(boolean isLastAttempt);

    void decided(boolean isGranted);
  }

  /** An order among requests for one kind of memory. */
  public static final class Line {
    private final Kind kind;

    // The queue's lock guards these fields.
    private final SequencedSet<Waiter> waiters = new LinkedHashSet<>();
    private long movedNanos;
    private long firstBytes;
    private volatile boolean isEmpty = true;

    public Line(MemoryPool pool) {
      this.kind = pool.purpose().kind();
    }

    public boolean isEmpty() {
      return isEmpty;
    }
  }

  /** A place in a line. */
  public final class Waiter {
    private final Line line;
    private final long bytes;
    private final long timeoutNanos;
    private final long sinceNanos;
    private final Request request;

    private Waiter(Line line, long bytes, Duration timeout, long nowNanos, Request request) {
      this.line = line;
      this.bytes = bytes;
      this.timeoutNanos = timeout.toNanos();
      this.sinceNanos = nowNanos;
      this.request = request;
    }

    /**
     * Leaves the line, and returns false if the request has already been decided. An attempt that
     * is running can still succeed, so also close the reservation.
     */
    public boolean cancel() {
      boolean wasWaiting = remove(this);
      if (wasWaiting) {
        onChange.run();
      }
      return wasWaiting;
    }

    private boolean isLate(long nowNanos) {
      return Math.min(nowNanos - sinceNanos, nowNanos - line.movedNanos) >= timeoutNanos;
    }
  }

  private final Runnable onChange;

  /** The lines that have waiters. Guarded by this. */
  private final SequencedSet<Line> lines = new LinkedHashSet<>();

  /** For each kind, the sum of what the first waiters of its lines want. */
  private final AtomicLongArray nextBytes = new AtomicLongArray(Kind.values().length);

  private volatile boolean isEmpty = true;

  /** {@code onChange} must cause a call of {@link #serve}. */
  MemoryQueue(Runnable onChange) {
    this.onChange = onChange;
  }

  boolean isEmpty() {
    return isEmpty;
  }

  long nextBytes(Kind kind) {
    return nextBytes.get(kind.ordinal());
  }

  /** Returns what all waiters for a kind of memory want. */
  synchronized long waitingBytes(Kind kind) {
    return lines.stream()
        .filter(line -> line.kind == kind)
        .flatMap(line -> line.waiters.stream())
        .mapToLong(waiter -> waiter.bytes)
        .sum();
  }

  Waiter add(Line line, long bytes, Duration timeout, long nowNanos, Request request) {
    var waiter = new Waiter(line, bytes, timeout, nowNanos, request);
    synchronized (this) {
      if (line.isEmpty) {
        line.movedNanos = nowNanos;
      }
      line.waiters.add(waiter);
      update(line);
    }
    onChange.run(); // The memory may have been released since the caller's own attempt.
    return waiter;
  }

  private synchronized boolean remove(Waiter waiter) {
    boolean wasWaiting = waiter.line.waiters.remove(waiter);
    update(waiter.line);
    return wasWaiting;
  }

  private void update(Line line) {
    line.isEmpty = line.waiters.isEmpty();
    long firstBytes = line.isEmpty ? 0 : line.waiters.getFirst().bytes;
    nextBytes.addAndGet(line.kind.ordinal(), firstBytes - line.firstBytes);
    line.firstBytes = firstBytes;
    if (line.isEmpty) {
      lines.remove(line);
    } else {
      lines.add(line);
    }
    isEmpty = lines.isEmpty();
  }

  /** Grants memory in order. Only one thread at a time may call this method and {@link #expire}. */
  void serve(long nowNanos) {
    for (Line line : lines()) {
      Waiter first = first(line);
      while (first != null && first.request.tryGrant(false)) {
        decide(first, true, nowNanos);
        first = first(line);
      }
    }
  }

  /** Gives the waiters whose lines have stood still a last attempt, out of turn. */
  void expire(long nowNanos) {
    for (Waiter waiter : late(nowNanos)) {
      if (isStillLate(waiter, nowNanos)) {
        decide(waiter, waiter.request.tryGrant(true), nowNanos);
      }
    }
  }

  private void decide(Waiter waiter, boolean isGranted, long nowNanos) {
    if (leave(waiter, isGranted, nowNanos)) {
      waiter.request.decided(isGranted);
    }
  }

  private synchronized boolean leave(Waiter waiter, boolean isGranted, long nowNanos) {
    if (isGranted) {
      waiter.line.movedNanos = nowNanos;
    }
    return remove(waiter);
  }

  private synchronized List<Line> lines() {
    return new ArrayList<>(lines);
  }

  private synchronized @Nullable Waiter first(Line line) {
    return line.isEmpty ? null : line.waiters.getFirst();
  }

  private synchronized List<Waiter> late(long nowNanos) {
    return lines.stream()
        .flatMap(line -> line.waiters.stream())
        .filter(waiter -> waiter.isLate(nowNanos))
        .toList();
  }

  private synchronized boolean isStillLate(Waiter waiter, long nowNanos) {
    return waiter.line.waiters.contains(waiter) && waiter.isLate(nowNanos);
  }
}
