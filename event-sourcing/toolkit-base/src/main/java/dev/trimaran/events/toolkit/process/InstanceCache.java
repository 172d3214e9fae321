package dev.trimaran.events.toolkit.process;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An LRU cache of process manager instances. For a cached instance, only the events added to its
 * stream since the last use have to be read.
 */
final class InstanceCache<S, E> {

  /** The limit on the estimated total size of the cached instances, in bytes. */
  static final long MAX_BYTES = Math.min(32 << 20, Runtime.getRuntime().maxMemory() / 8);

  private final Map<String, ProcessInstance<S, E>> cached = new LinkedHashMap<>();
  private long bytes;
  private long discardedBefore;

  /** Returns a position after all steps of the discarded instances. */
  synchronized long discardedBefore() {
    return discardedBefore;
  }

  /** Records that an instance is evicted, or must not be cached. */
  synchronized void discard(ProcessInstance<S, E> instance) {
    discardedBefore = Math.max(discardedBefore, instance.history().end());
  }

  /**
   * Removes an instance from the cache and returns it, or returns null if it is not cached. The
   * caller puts the instance back only after updating it successfully, so a partially updated state
   * is never cached.
   */
  synchronized @Nullable ProcessInstance<S, E> take(String process) {
    ProcessInstance<S, E> removed = cached.remove(process);
    if (removed != null) {
      bytes -= removed.bytes();
    }
    return removed;
  }

  synchronized void put(String process, ProcessInstance<S, E> instance) {
    cached.put(process, instance);
    bytes += instance.bytes();
    Iterator<ProcessInstance<S, E>> eldest = cached.values().iterator();
    while (bytes > MAX_BYTES) {
      ProcessInstance<S, E> evicted = eldest.next();
      bytes -= evicted.bytes();
      discard(evicted);
      eldest.remove();
    }
  }
}
