package dev.trimaran.events.toolkit.worker.contention;

import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** A call that runs on a thread of a worker whose concurrency is above 1. */
public final class ParallelCall {
  private static final ScopedValue<ParallelCall> CURRENT = ScopedValue.newInstance();

  /** Measures a call. The time in a queue counts neither toward the call timeout nor as a hang. */
  public interface Timer {
    void beginWait();

    /** Throws if the worker has abandoned the call. */
    void endWait();
  }

  private final Timer timer;

  /** The number of connections that the call has or is borrowing. */
  private final AtomicInteger connections = new AtomicInteger();

  private ParallelCall(Timer timer) {
    this.timer = timer;
  }

  /** Runs a parallel call on the current thread. */
  public static <T> T run(Timer timer, Callable<T> call) throws Exception {
    return ScopedValue.where(CURRENT, new ParallelCall(timer)).call(call::call);
  }

  /** Returns whether the current thread runs a parallel call. */
  public static boolean isCurrent() {
    return CURRENT.isBound();
  }

  static @Nullable ParallelCall current() {
    return CURRENT.isBound() ? CURRENT.get() : null;
  }

  Permit enter(Gate gate) {
    timer.beginWait();
    Permit permit = gate.enter();
    try {
      timer.endWait();
      return permit;
    } catch (RuntimeException e) {
      permit.close();
      throw e;
    }
  }

  boolean hasConnection() {
    return connections.get() > 0;
  }

  /** Counts a connection until the result is closed, which also closes the given permit. */
  Permit addConnection(Permit permit) {
    connections.incrementAndGet();
    var isClosed = new AtomicBoolean();
    return () -> {
      boolean wasClosed = isClosed.getAndSet(true);
      if (!wasClosed) {
        connections.decrementAndGet();
        permit.close();
      }
    };
  }
}
