package dev.trimaran.cache.node;

import java.util.Arrays;
import java.util.function.Supplier;

/**
 * A call of {@link Cache#compute} whose function is running on the current thread. If the function
 * wrote to the call's key, each attempt would conflict with itself, and the call would never
 * return.
 */
final class RunningCompute {
  private static final ScopedValue<RunningCompute[]> CALLS = ScopedValue.newInstance();
  private static final RunningCompute[] NONE = {};

  private final CacheNode node;
  private final int database;
  private final byte[] key;

  RunningCompute(CacheNode node, int database, byte[] key) {
    this.node = node;
    this.database = database;
    this.key = key;
  }

  /** Runs the call's function, which may itself compute other keys. */
  <T> T run(Supplier<T> function) {
    RunningCompute[] outer = CALLS.orElse(NONE);
    RunningCompute[] calls = Arrays.copyOf(outer, outer.length + 1);
    calls[outer.length] = this;
    return ScopedValue.where(CALLS, calls).call(function::get);
  }

  /** Rejects a write to a key that the current thread is computing. */
  static void checkWrite(CacheNode node, int database, byte[] key) {
    for (RunningCompute call : CALLS.orElse(NONE)) {
      if (call.node.equals(node) && call.database == database && Arrays.equals(call.key, key)) {
        throw new IllegalStateException(
            "cannot write a key inside the function that computes it, because the write would make"
                + " compute start again: return Optional.of(value) or Optional.empty() instead,"
                + " and set a TTL with compute(key, ttl, function)");
      }
    }
  }
}
