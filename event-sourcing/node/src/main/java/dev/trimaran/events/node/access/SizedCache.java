package dev.trimaran.events.node.access;

import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.Policy.Part;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.base.memory.Reservation;
import java.util.LinkedHashMap;
import org.jspecify.annotations.Nullable;

/** A cache that evicts its least recently used entries at a size in bytes. It is thread-safe. */
final class SizedCache<V> {

  private static final int ENTRY_BYTES = 384;

  /** It is so small that the cache never has to give memory back. */
  private final long maxBytes;

  private final Reservation reservation;
  private final LinkedHashMap<String, Sized<V>> entries = new LinkedHashMap<>(16, 0.75f, true);

  private record Sized<V>(V value, long bytes) {}

  SizedCache(MemoryAccount account) {
    maxBytes = Part.EVENT_PERMISSIONS.of(account.plan().workBytes());
    reservation = account.pool(Purpose.EVENT_CACHES).newReservation();
  }

  synchronized @Nullable V get(String key) {
    Sized<V> entry = entries.get(key);
    return entry == null ? null : entry.value();
  }

  synchronized void put(String key, V value, long valueBytes) {
    Sized<V> previous = entries.remove(key);
    if (previous != null) {
      reservation.release(previous.bytes());
    }
    long bytes = ENTRY_BYTES + 2L * key.length() + valueBytes;
    if (bytes <= maxBytes) {
      entries.put(key, new Sized<>(value, bytes));
      reservation.add(bytes);
    }
    while (reservation.bytes() > maxBytes) {
      reservation.release(entries.pollFirstEntry().getValue().bytes());
    }
  }
}
