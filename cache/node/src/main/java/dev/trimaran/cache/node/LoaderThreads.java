package dev.trimaran.cache.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Detects deadlocks between cache loaders, the functions that compute missing values. This class
 * tracks which thread loads which key and which thread waits for which key. A loader that requests
 * its own key, directly or through other loaders, would wait forever and block every thread that
 * needs the keys involved. Such a loader gets an exception instead.
 */
final class LoaderThreads {

  private static final int MAX_SHALLOW_DEPTH = 16;

  /** The number of loaders on a thread's stack. An array keeps no class loader alive. */
  private static final ThreadLocal<int[]> DEPTH = ThreadLocal.withInitial(() -> new int[1]);

  private final Map<ByteBuffer, Thread> loaders = new HashMap<>();
  private final Map<Thread, ByteBuffer> waiting = new HashMap<>();

  /** Returns whether the current thread is inside many loaders, of any caches. */
  static boolean isDeeplyNested() {
    return DEPTH.get()[0] > MAX_SHALLOW_DEPTH;
  }

  /** Runs the loader of a key. */
  <T> T load(byte[] key, Supplier<T> loader) {
    ByteBuffer name = ByteBuffer.wrap(key);
    synchronized (this) {
      loaders.put(name, Thread.currentThread());
    }
    int[] depth = DEPTH.get();
    depth[0]++;
    try {
      return loader.get();
    } finally {
      depth[0]--;
      synchronized (this) {
        loaders.remove(name);
      }
    }
  }

  /**
   * Waits for a key to be loaded.
   *
   * @throws IllegalStateException if waiting would deadlock
   */
  <T> T await(byte[] key, Supplier<T> waitAction) {
    Thread currentThread = Thread.currentThread();
    ByteBuffer name = ByteBuffer.wrap(key);
    synchronized (this) {
      if (wouldDeadlock(name, currentThread)) {
        throw new IllegalStateException(
            "deadlock while loading the key '%s': its loader requests the same key from the cache,"
                    .formatted(new String(key, UTF_8))
                + " directly or through another loader; load that value without the cache");
      }
      waiting.put(currentThread, name);
    }
    try {
      return waitAction.get();
    } finally {
      synchronized (this) {
        waiting.remove(currentThread);
      }
    }
  }

  /**
   * Returns whether waiting for the key would deadlock. That is the case if this thread is loading
   * the key, or if the key's loader waits, directly or transitively, for a key that this thread is
   * loading.
   */
  private boolean wouldDeadlock(ByteBuffer key, Thread currentThread) {
    ByteBuffer next = key;
    while (next != null) {
      Thread loader = loaders.get(next);
      if (loader == currentThread) {
        return true;
      }
      next = loader == null ? null : waiting.get(loader);
    }
    return false;
  }
}
