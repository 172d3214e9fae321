package dev.trimaran.cache.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Detects deadlocks between cache loaders, the functions that compute missing values. This class
 * tracks which thread loads which key and which thread waits for which key. A loader that requests
 * its own key, directly or through other loaders, would wait forever and block every thread that
 * needs the keys involved. Such a loader gets an exception instead.
 */
final class LoaderThreads {

  /** A running loader, and the loader on the same thread that has requested its key. */
  private record Load(LoaderThreads cache, byte[] key, @Nullable Load outer) {}

  private static final ScopedValue<Load> INNERMOST = ScopedValue.newInstance();

  /**
   * Maps each key whose loader is waiting to the key that it waits for. Only waiting threads can
   * form a cycle, so other loads touch no shared state.
   */
  private final Map<ByteBuffer, ByteBuffer> waitsFor = new HashMap<>();

  /** Runs the loader of a key. */
  <T> T load(byte[] key, Supplier<T> loader) {
    return ScopedValue.where(INNERMOST, new Load(this, key, innermost())).call(loader::get);
  }

  private static @Nullable Load innermost() {
    return INNERMOST.isBound() ? INNERMOST.get() : null;
  }

  /**
   * Waits for a key to be loaded.
   *
   * @throws IllegalStateException if this thread is loading the key, or if the key's loader waits,
   *     directly or transitively, for a key that this thread is loading
   */
  <T> T await(byte[] key, Supplier<T> waitAction) {
    Set<ByteBuffer> loading = keysOfCurrentThread();
    ByteBuffer name = ByteBuffer.wrap(key);
    synchronized (this) {
      for (ByteBuffer next = name; next != null; next = waitsFor.get(next)) {
        if (loading.contains(next)) {
          throw new IllegalStateException(
              "deadlock while loading the key '%s': its loader requests the same key from the cache,"
                      .formatted(new String(key, UTF_8))
                  + " directly or through another loader; load that value without the cache");
        }
      }
      loading.forEach(each -> waitsFor.put(each, name));
    }
    try {
      return waitAction.get();
    } finally {
      synchronized (this) {
        loading.forEach(each -> waitsFor.remove(each, name));
      }
    }
  }

  private Set<ByteBuffer> keysOfCurrentThread() {
    Set<ByteBuffer> keys = new HashSet<>();
    for (Load load = innermost(); load != null; load = load.outer()) {
      if (load.cache() == this) {
        keys.add(ByteBuffer.wrap(load.key()));
      }
    }
    return keys;
  }
}
