package dev.trimaran.raft.kv.lease;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The replicated table of leases and the keys attached to each lease. Only the applier thread (the
 * thread that applies committed log entries) modifies the table, but any thread may read it.
 */
public final class LeaseTable {

  /** The heap for one lease, including the timers that it has on the leader. */
  private static final int LEASE_BYTES = 384;

  /** The heap for one attached key, whose bytes are shared with the store. */
  private static final int KEY_BYTES = 40;

  /**
   * A lease.
   *
   * @param ttlSeconds the TTL that was granted
   * @param remainingSeconds the remaining TTL that the leader last recorded in the log, or 0 if the
   *     full TTL applies
   */
  public record Lease(long id, long ttlSeconds, long remainingSeconds) {}

  private static final class Entry {
    private Lease lease;
    private final NavigableSet<byte[]> keys = new TreeSet<>(Arrays::compareUnsigned);

    Entry(Lease lease) {
      this.lease = lease;
    }
  }

  /**
   * A listener for granted and revoked leases. Its methods are called on the applier thread while
   * the table's lock is not held.
   */
  public interface Listener {

    void granted(Lease lease);

    void removed(long id);
  }

  private static final Listener NO_LISTENER =
      new Listener() {
        @Override
        public void granted(Lease lease) {}

        @Override
        public void removed(long id) {}
      };

  private final Map<Long, Entry> entries = new TreeMap<>();
  private volatile Listener listener = NO_LISTENER;
  private final AtomicLong heapBytes = new AtomicLong();

  public long heapBytes() {
    return heapBytes.get();
  }

  /** Sets the listener for granted and revoked leases. */
  public void setListener(Listener next) {
    listener = next;
  }

  public synchronized boolean contains(long id) {
    return entries.containsKey(id);
  }

  public synchronized @Nullable Lease get(long id) {
    Entry entry = entries.get(id);
    return entry == null ? null : entry.lease;
  }

  public synchronized int size() {
    return entries.size();
  }

  /** Returns all leases, sorted by ID. */
  public synchronized List<Lease> all() {
    List<Lease> all = new ArrayList<>(entries.size());
    entries.values().forEach(entry -> all.add(entry.lease));
    return all;
  }

  /** Returns the sorted keys attached to a lease, or an empty list if the lease is unknown. */
  public synchronized List<byte[]> keys(long id) {
    Entry entry = entries.get(id);
    return entry == null ? List.of() : List.copyOf(entry.keys);
  }

  /** Returns the lease's first key that is not less than {@code from}, or null if there is none. */
  public synchronized byte @Nullable [] ceilingKey(long id, byte[] from) {
    Entry entry = entries.get(id);
    return entry == null ? null : entry.keys.ceiling(from);
  }

  /** Adds a lease, or updates the TTLs of an existing lease. */
  public void set(Lease lease) {
    boolean added;
    synchronized (this) {
      Entry entry = entries.get(lease.id());
      added = entry == null;
      if (entry == null) {
        entries.put(lease.id(), new Entry(lease));
        heapBytes.addAndGet(LEASE_BYTES);
      } else {
        entry.lease = lease;
      }
    }
    if (added) {
      listener.granted(lease);
    }
  }

  public void remove(long id) {
    synchronized (this) {
      Entry entry = entries.remove(id);
      if (entry != null) {
        heapBytes.addAndGet(-LEASE_BYTES - (long) KEY_BYTES * entry.keys.size());
      }
    }
    listener.removed(id);
  }

  /** Moves a key from lease {@code from} to lease {@code to}. The ID 0 means no lease. */
  public void moveKey(byte[] key, long from, long to) {
    if (from == to) {
      return;
    }
    synchronized (this) {
      Entry oldEntry = from == 0 ? null : entries.get(from);
      if (oldEntry != null) {
        oldEntry.keys.remove(key);
        heapBytes.addAndGet(-KEY_BYTES);
      }
      Entry newEntry = to == 0 ? null : entries.get(to);
      if (newEntry != null) {
        newEntry.keys.add(key);
        heapBytes.addAndGet(KEY_BYTES);
      }
    }
  }

  public synchronized void clear() {
    entries.clear();
    heapBytes.set(0);
  }
}
