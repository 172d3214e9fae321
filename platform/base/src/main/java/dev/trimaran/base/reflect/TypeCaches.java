package dev.trimaran.base.reflect;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The static caches that refer to an application's classes, such as those of Jackson's mappers.
 * Closing a client or an event log clears them, so that a reloaded application's old class loader
 * can be collected. A cache registers itself, so closing loads no library that was not in use.
 */
public final class TypeCaches {
  private static final Map<Runnable, Boolean> CLEARERS = new ConcurrentHashMap<>();

  private TypeCaches() {}

  /** Adds an action that must be safe to run while other threads use the cache. */
  public static void register(Runnable clearer) {
    CLEARERS.put(clearer, true);
  }

  public static void clear() {
    CLEARERS.keySet().forEach(Runnable::run);
  }
}
