package dev.trimaran.cache.core.notification;

import org.jspecify.annotations.Nullable;

/** Receives key changes synchronously and in order. The listener must not call the engine. */
public interface KeyListener {

  /**
   * Called for each change.
   *
   * @param key a copy of the key; empty for {@link KeyChange#CLEARED}
   * @param value a copy of the key's new string value; null for removals and for other types
   */
  void changed(int database, KeyChange change, byte[] key, byte @Nullable [] value);
}
