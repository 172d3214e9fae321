package dev.trimaran.benchmarks.library.child;

import java.time.Duration;
import java.util.function.Function;
import java.util.function.IntPredicate;

/** Calls a cached method on one thread. A request such as {@code list:hit} selects the calls. */
final class CachedCalls implements Child.Load {

  private static final int KEYS = 256;
  private static final int MAX_STORE_ATTEMPTS = 1_000;

  /** The number of calls between two readings of the clock. */
  private static final int BATCH = 16;

  private final Function<String, IntPredicate> application;
  private IntPredicate method = _ -> true;
  private boolean expectsHits;
  private int calls;

  @SuppressWarnings("unchecked")
  CachedCalls(Class<?> adapter) throws ReflectiveOperationException {
    application = (Function<String, IntPredicate>) adapter.getConstructor().newInstance();
  }

  @Override
  public String answer(String request) {
    method = application.apply(request.substring(0, request.indexOf(':')));
    expectsHits = request.endsWith(":hit");
    for (int key = 0; key < KEYS; key++) {
      store(key);
    }
    return "ready";
  }

  /** Repeats a call until it is a hit, because Spring Data Redis stores values asynchronously. */
  private void store(int key) {
    for (int attempt = 0; attempt < MAX_STORE_ATTEMPTS; attempt++) {
      boolean isHit = method.test(key);
      if (isHit) {
        return;
      }
    }
    throw new IllegalStateException("the cache does not store the value of the key " + key);
  }

  @Override
  public String run(int concurrency, Duration ramp, Duration window) {
    callFor(ramp);
    int before = calls;
    long nanos = callFor(window);
    return (calls - before) * 1e9 / nanos + " NaN NaN";
  }

  /** Returns the elapsed time in nanoseconds. */
  private long callFor(Duration duration) {
    long start = System.nanoTime();
    while (System.nanoTime() - start < duration.toNanos()) {
      callBatch();
    }
    return System.nanoTime() - start;
  }

  private void callBatch() {
    for (int i = 0; i < BATCH; i++) {
      int key = expectsHits ? Math.floorMod(calls, KEYS) : KEYS + calls;
      calls++;
      boolean isHit = method.test(key);
      if (isHit != expectsHits) {
        throw new IllegalStateException("unexpected " + (isHit ? "hit" : "miss") + " for " + key);
      }
    }
  }
}
