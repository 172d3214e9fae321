package dev.trimaran.linearizability;

import dev.trimaran.linearizability.Call.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Records the calls of concurrent clients. An invocation is recorded before the request is sent,
 * and a completion after the response has arrived, so the recorded order is consistent with real
 * time. This class is thread-safe, and holds no lock while a call is in progress.
 *
 * @param <O> the type of operations, which must be immutable
 * @param <R> the type of results, which must not change after they have been recorded
 */
public final class Recorder<O, R> {

  /**
   * The code that executes an operation on the system under test.
   *
   * @param <R> the type of the result
   * @param <E> the checked exception that the code may throw
   */
  @FunctionalInterface
  public interface Action<R, E extends Exception> {

    /** Executes the operation and returns its result. */
    @Nullable R run() throws E;
  }

  /**
   * A call in progress. Any thread may complete the call, but only once: a second completion throws
   * {@link IllegalStateException}. The outcome of a call that is never completed is unknown.
   */
  public final class PendingCall {

    private final int index;
    private boolean isCompleted;

    private PendingCall(int index) {
      this.index = index;
    }

    /** Records that the call took effect and returned {@code result}. */
    public void ok(@Nullable R result) {
      complete(this, Outcome.OK, result);
    }

    /** Records that the call has certainly not taken effect and never will. */
    public void failed() {
      complete(this, Outcome.FAILED, null);
    }

    /** Records that the client stopped waiting. The call may take effect at any time, or never. */
    public void unknown() {
      complete(this, Outcome.UNKNOWN, null);
    }
  }

  private final Predicate<? super Exception> isDefiniteFailure;
  private final LongSupplier clock;

  /** The calls in order of invocation. A call in progress has an unknown outcome. */
  private final List<Call<O, R>> calls = new ArrayList<>();

  private long position;

  /** Creates a recorder that records every exception as an unknown outcome. */
  public Recorder() {
    this(_ -> false);
  }

  /**
   * Creates a recorder that distinguishes definite failures from unknown outcomes.
   *
   * <p>A definite failure must have had no effect even if the client library retried the call.
   * Otherwise, the checker reports violations in a correct system.
   *
   * @param isDefiniteFailure accepts the exceptions which guarantee that a call had no effect. A
   *     timeout or a broken connection gives no such guarantee
   */
  public Recorder(Predicate<? super Exception> isDefiniteFailure) {
    this(isDefiniteFailure, stopwatch());
  }

  /**
   * Creates a recorder with its own clock, such as the clock of a simulation.
   *
   * @param clock supplies the nanoseconds since the start of the test, which are used only for
   *     display
   */
  public Recorder(Predicate<? super Exception> isDefiniteFailure, LongSupplier clock) {
    this.isDefiniteFailure = isDefiniteFailure;
    this.clock = clock;
  }

  private static LongSupplier stopwatch() {
    long start = System.nanoTime();
    return () -> System.nanoTime() - start;
  }

  /**
   * Runs {@code action}, records it as a call of the current thread, and returns its result. An
   * exception is recorded as a definite failure or an unknown outcome, and is then rethrown.
   */
  public <E extends Exception> @Nullable R call(O operation, Action<R, E> action) throws E {
    PendingCall pending = invoke(operation);
    try {
      R result = action.run();
      pending.ok(result);
      return result;
    } catch (Exception e) {
      if (isDefiniteFailure.test(e)) {
        pending.failed();
      }
      throw e;
    }
  }

  /** Records that the current thread is about to send a request. */
  public PendingCall invoke(O operation) {
    Thread thread = Thread.currentThread();
    return invoke(
        thread.getName().isEmpty() ? "thread " + thread.threadId() : thread.getName(), operation);
  }

  /** Records that the named client is about to send a request. */
  public synchronized PendingCall invoke(String client, O operation) {
    long now = clock.getAsLong();
    calls.add(
        new Call<>(client, operation, Outcome.UNKNOWN, null, position++, Call.NEVER, now, -1));
    return new PendingCall(calls.size() - 1);
  }

  /**
   * Returns the calls so far, in order of invocation. Calls in progress have an unknown outcome.
   */
  public synchronized List<Call<O, R>> history() {
    return List.copyOf(calls);
  }

  private synchronized void complete(PendingCall pending, Outcome outcome, @Nullable R result) {
    Call<O, R> call = calls.get(pending.index);
    if (pending.isCompleted) {
      throw new IllegalStateException(
          "a call can be completed only once, and this call is already recorded as " + call);
    }
    pending.isCompleted = true;
    if (outcome != Outcome.UNKNOWN) {
      calls.set(
          pending.index,
          new Call<>(
              call.client(),
              call.operation(),
              outcome,
              result,
              call.invoked(),
              position++,
              call.invokedNanos(),
              clock.getAsLong()));
    }
  }
}
