package dev.trimaran.base.reflect;

import java.util.ArrayList;
import java.util.List;

/**
 * The static caches that refer to an application's classes, such as those of Jackson's mappers.
 * Closing a client or an event log clears them, so that a reloaded application's old class loader
 * can be collected. A cache registers itself, so closing loads no library that was not in use.
 */
public final class TypeCaches {
  private static final List<Runnable> CLEARERS = new ArrayList<>();

  private TypeCaches() {}

  /** Adds an action that must be safe to run while other threads use the cache. */
  public static void register(Runnable clearer) {
    synchronized (CLEARERS) {
      CLEARERS.add(clearer);
    }
  }

  public static void clear() {
    // An action can wait for a class whose initializer is registering, so it runs without the lock.
    List<Runnable> clearers;
    synchronized (CLEARERS) {
      clearers = List.copyOf(CLEARERS);
    }
    clearers.forEach(Runnable::run);
  }
}
