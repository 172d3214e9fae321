package dev.trimaran.cache.core.engine;

import dev.trimaran.cache.core.keyspace.Keyspace;
import dev.trimaran.cache.core.model.KeyEvent;
import dev.trimaran.cache.core.packed.View;
import org.jspecify.annotations.Nullable;

/**
 * A change to one key. The engine reuses the instance, so a consumer must copy any data that it
 * keeps.
 *
 * <p>Most changes both modify the value and have an event. Some commands publish additional events
 * without a further modification, such as {@code del} after the last element has been removed.
 */
final class Change {

  /** The cause of a change. */
  enum Cause {
    COMMAND,
    EXPIRY,
    EVICTION
  }

  final View key = new View();
  Keyspace keys;
  Cause cause = Cause.COMMAND;

  /** Whether the key's value was modified. */
  boolean modifies;

  /** The event class, or null if the change has no event. */
  @Nullable KeyEvent kind;

  String event = "";

  Change(Keyspace keys) {
    this.keys = keys;
  }

  /**
   * Reuses this object for the next change. References that have not changed are not assigned
   * again. With the G1 garbage collector, each write to a reference field causes a memory fence,
   * which would have to wait until the cache entry has been written to memory.
   */
  @SuppressWarnings("ReferenceEquality")
  Change of(Keyspace keys, View key, @Nullable KeyEvent kind, String event) {
    this.key.of(key);
    if (this.keys != keys || this.kind != kind || this.event != event) {
      this.keys = keys;
      this.kind = kind;
      this.event = event;
    }
    modifies = true;
    return this;
  }
}
