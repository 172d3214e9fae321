package dev.trimaran.cache.core.commands.topkeys;

import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.DatabaseKey;
import dev.trimaran.cache.core.store.keyspace.Databases;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Tracks the keys that use the most memory. The store calls {@link #grew} when an entry becomes
 * large enough to be tracked, and again each time the entry has grown by an eighth. Most writes
 * therefore cause no work in this class.
 *
 * <p>The store does not report entries that shrink or are deleted. To detect those entries, this
 * class rechecks all tracked keys before it returns them, and also once per second while the
 * maximum number of keys is being tracked.
 */
public final class BigKeys {

  /** The maximum number of tracked keys. */
  static final int CAPACITY = 128;

  /** The minimum size of a tracked key, in bytes. The store does not report smaller entries. */
  static final long MIN_BYTES = 4096;

  /** Longer keys are not tracked, so that the size of the table is bounded. */
  private static final int MAX_KEY_BYTES = 8192;

  private static final long REFRESH_INTERVAL_MS = 1000;

  private final Databases databases;
  private final Map<DatabaseKey, Long> bytes = new HashMap<>();
  private long refreshedMs;

  public BigKeys(Databases databases) {
    this.databases = databases;
    databases.largeEntryThreshold(MIN_BYTES);
  }

  /** Called when the store reports a large entry. */
  public void grew(Keyspace keys, long handle) {
    if (keys.keyLength(handle) > MAX_KEY_BYTES) {
      return;
    }
    DatabaseKey key =
        DatabaseKey.of(
            keys.number(), keys.keyArray(handle), keys.keyOffset(handle), keys.keyLength(handle));
    if (bytes.size() == CAPACITY && !bytes.containsKey(key)) {
      Map.Entry<DatabaseKey, Long> smallest = smallest();
      if (smallest.getValue() >= keys.bytes(handle)) {
        return;
      }
      bytes.remove(smallest.getKey());
    }
    bytes.put(key, keys.bytes(handle));
    updateThreshold();
  }

  private Map.Entry<DatabaseKey, Long> smallest() {
    return bytes.entrySet().stream().min(Map.Entry.comparingByValue()).orElseThrow();
  }

  private void updateThreshold() {
    databases.largeEntryThreshold(bytes.size() < CAPACITY ? MIN_BYTES : smallest().getValue());
  }

  /**
   * Rechecks the sizes of the tracked keys, at most once per second and only if the maximum number
   * of keys is being tracked. Keys that have shrunk are dropped, which makes room for other keys.
   */
  public void refreshIfDue(long nowMs) {
    if (bytes.size() == CAPACITY && Math.abs(nowMs - refreshedMs) >= REFRESH_INTERVAL_MS) {
      refreshedMs = nowMs;
      refresh();
    }
  }

  /**
   * Updates the sizes of all tracked keys, drops the keys that were deleted or have become too
   * small, and returns the remaining keys.
   */
  private List<BigKey> refresh() {
    List<BigKey> found = new ArrayList<>();
    for (DatabaseKey key : List.copyOf(bytes.keySet())) {
      Keyspace keys = databases.database(key.database());
      long handle = keys.find(key.bytes(), 0, key.bytes().length, Access.PEEK);
      if (handle == Keyspace.ABSENT || keys.bytes(handle) < MIN_BYTES) {
        bytes.remove(key);
      } else {
        bytes.put(key, keys.bytes(handle));
        ValueType type = keys.type(handle);
        long elements = type == ValueType.STRING ? 0 : keys.collection(handle).size();
        found.add(new BigKey(key.database(), key.bytes(), type, keys.bytes(handle), elements));
      }
    }
    updateThreshold();
    return found;
  }

  /**
   * Returns up to {@code max} of the largest tracked keys, largest first. Keys are compared by
   * their number of elements if {@code byElements} is true, and by their size in bytes otherwise.
   */
  public List<BigKey> biggest(int max, boolean byElements) {
    List<BigKey> keys = refresh();
    Comparator<BigKey> order =
        byElements
            ? Comparator.comparingLong(BigKey::elements).thenComparingLong(BigKey::bytes)
            : Comparator.comparingLong(BigKey::bytes);
    keys.sort(order.reversed());
    return keys.subList(0, Math.min(max, keys.size()));
  }
}
