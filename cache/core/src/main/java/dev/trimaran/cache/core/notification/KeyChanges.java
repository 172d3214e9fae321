package dev.trimaran.cache.core.notification;

import dev.trimaran.cache.core.model.KeyEvent;
import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.Databases;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.packed.View;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Translates keyspace events into {@link KeyChange}s and passes them to one listener. A change is
 * reported as {@code CREATED} whenever the store has just created a new entry for the key. This
 * includes a key that a command deletes and then recreates, such as the destination of {@code
 * RENAME}. Setting or removing a TTL is not reported.
 */
public final class KeyChanges {

  private final Databases databases;
  private @Nullable KeyListener listener;
  private byte @Nullable [] created;
  private int createdDatabase;

  public KeyChanges(Databases databases) {
    this.databases = databases;
  }

  /** Sets the listener, or removes it if the argument is null. */
  public void listener(@Nullable KeyListener newListener) {
    listener = newListener;
    created = null;
  }

  /** Called when the store has created an entry for a new key. */
  public void created(Keyspace keys, long handle) {
    if (listener == null) {
      return;
    }
    int from = keys.keyOffset(handle);
    created = Arrays.copyOfRange(keys.keyArray(handle), from, from + keys.keyLength(handle));
    createdDatabase = keys.number();
  }

  /** Called for each keyspace event from a command or the store. */
  public void onEvent(Keyspace keys, KeyEvent kind, String event, View key) {
    KeyListener receiver = listener;
    if (receiver == null || kind == KeyEvent.NEW || kind == KeyEvent.MISS) {
      return;
    }
    KeyChange change = change(kind, event);
    if (change == KeyChange.UPDATED) {
      if (isNew(keys, key)) {
        created = null;
        change = KeyChange.CREATED;
      }
      if (!isTtlEvent(event) || change == KeyChange.CREATED) {
        receiver.changed(keys.number(), change, key.copy(), value(keys, key));
      }
    } else {
      receiver.changed(keys.number(), change, key.copy(), null);
    }
  }

  /** Called when a database is flushed or swapped. */
  public void onFlush(int database) {
    if (listener != null) {
      listener.changed(database, KeyChange.CLEARED, new byte[0], null);
    }
  }

  private static KeyChange change(KeyEvent kind, String event) {
    return switch (kind) {
      case EXPIRED -> KeyChange.EXPIRED;
      case EVICTED -> KeyChange.EVICTED;
      default ->
          switch (event) {
            case "del", "rename_from", "move_from" -> KeyChange.REMOVED;
            default -> KeyChange.UPDATED;
          };
    };
  }

  private static boolean isTtlEvent(String event) {
    return event.equals("expire") || event.equals("persist") || event.equals("softexpire");
  }

  private boolean isNew(Keyspace keys, View key) {
    byte[] createdKey = created;
    return createdKey != null
        && createdDatabase == keys.number()
        && Arrays.equals(
            createdKey,
            0,
            createdKey.length,
            key.array(),
            key.offset(),
            key.offset() + key.length());
  }

  private static byte @Nullable [] value(Keyspace keys, View key) {
    long handle = keys.find(key.array(), key.offset(), key.length(), Access.PEEK);
    if (handle == Keyspace.ABSENT || keys.type(handle) != ValueType.STRING) {
      return null;
    }
    int from = keys.offset(handle);
    return Arrays.copyOfRange(keys.array(handle), from, from + keys.length(handle));
  }
}
