package dev.trimaran.cache.core.engine;

import dev.trimaran.cache.core.model.KeyEvent;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.packed.View;
import org.jspecify.annotations.Nullable;

/**
 * A change to one key. The engine reuses the instance, so a consumer must copy any data that it
 * keeps.
 *
 * <p>Most instances describe both a modification of the value and the keyspace event to publish for
 * it. Some describe only an additional event. For example, a command that removes the last element
 * of a collection also publishes a {@code del} event.
 */
final class Change {

  /** The cause of a change. */
  enum Cause {
    COMMAND,
    EXPIRY,
    EVICTION
  }

  private static final int MAX_RETAINED_BYTES = 256 << 10;

  final View key = new View();
  Keyspace keys;
  Cause cause = Cause.COMMAND;

  /** Whether the key's value was modified. */
  boolean modifies;

  /** The class of the keyspace event to publish, or null if no event is published. */
  @Nullable KeyEvent kind;

  String event = "";

  Change(Keyspace keys) {
    this.keys = keys;
  }

  /**
   * Overwrites this object with the description of the next change. Reference fields are assigned
   * only if their values differ, because with the G1 garbage collector each write to a reference
   * field causes a memory fence. The fence would stall the CPU until the preceding writes to the
   * key's entry had reached memory.
   */
  @SuppressWarnings("ReferenceEquality")
  Change set(Keyspace keys, View key, @Nullable KeyEvent kind, String event) {
    this.key.of(key);
    if (this.keys != keys || this.kind != kind || this.event != event) {
      this.keys = keys;
      this.kind = kind;
      this.event = event;
    }
    modifies = true;
    return this;
  }

  /** Drops the reference to the key's array if it is large, such as the buffer of a request. */
  void releaseLargeKey() {
    if (key.array().length > MAX_RETAINED_BYTES) {
      key.of(new byte[0]);
    }
  }
}
