package dev.trimaran.cache.core.commands.lease;

import dev.trimaran.base.port.Randomness;
import dev.trimaran.cache.core.commands.spec.Effects;
import dev.trimaran.cache.core.commands.spec.PeriodicTask;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.store.keyspace.DatabaseKey;
import dev.trimaran.cache.core.store.keyspace.Databases;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.packed.Bytes;
import dev.trimaran.cache.core.store.packed.TableMemory;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The table of leases. A lease gives one client the exclusive right to load the value of a key.
 * There is at most one lease per key, and at most {@code limit} leases in total. A lease ends when
 * its holder stores a value or releases the lease, when the key is changed, or when the lease
 * expires.
 */
public final class Leases implements PeriodicTask {

  /** The default maximum number of leases ({@code lease-max-keys}). */
  public static final int DEFAULT_LIMIT = 100_000;

  /** The memory of a lease and of its nodes in both indexes, without the bytes of its key. */
  private static final int LEASE_BYTES = 160;

  private static final Comparator<Lease> BY_END =
      (one, other) ->
          one.endMs() == other.endMs()
              ? Long.compare(one.token(), other.token())
              : Long.compare(one.endMs(), other.endMs());

  private final Map<DatabaseKey, Lease> byKey = new HashMap<>();
  private final TreeSet<Lease> byEnd = new TreeSet<>(BY_END);
  private final LeaseCounts counts = new LeaseCounts();
  private final TableMemory memory;
  private int limit = DEFAULT_LIMIT;

  public Leases(TableMemory memory) {
    this.memory = memory;
  }

  /** Returns the maximum number of leases. */
  public int limit() {
    return limit;
  }

  /** Sets the maximum number of leases. Lowering the limit does not revoke existing leases. */
  public void limit(int max) {
    limit = max;
  }

  /** Returns the current number of leases. */
  public int size() {
    return byKey.size();
  }

  boolean hasRoom(int keyLength) {
    return byKey.size() < limit && memory.hasRoom(bytes(keyLength));
  }

  private static long bytes(int keyLength) {
    return LEASE_BYTES + Bytes.padded(keyLength);
  }

  /** Returns the lease counters. */
  public LeaseCounts counts() {
    return counts;
  }

  /** Returns the unexpired lease on a key, or null. */
  @Nullable Lease find(Keyspace keys, byte[] array, int offset, int length, long nowMs) {
    if (byKey.isEmpty()) {
      return null;
    }
    Lease lease = byKey.get(DatabaseKey.of(keys.number(), array, offset, length));
    return lease == null || lease.endMs() <= nowMs ? null : lease;
  }

  /**
   * Grants a lease on a key, replacing any expired lease on that key. Throws the error reply if the
   * maximum number of leases has been reached.
   */
  Lease grant(DatabaseKey key, long endMs, Randomness randomness) {
    Lease ended = byKey.get(key);
    if (ended != null) {
      remove(ended);
      counts.expired++;
    }
    if (byKey.size() >= limit) {
      throw new CommandException(
          String.format(
              Locale.ROOT,
              "ERR too many keys are being loaded (%d); try again, or raise lease-max-keys",
              byKey.size()));
    }
    long bytes = bytes(key.bytes().length);
    memory.checkRoom(bytes);
    memory.add(bytes);
    Lease lease = new Lease(key, randomness.nextLong() >>> 1, endMs);
    byKey.put(key, lease);
    byEnd.add(lease);
    counts.granted++;
    return lease;
  }

  /** Ends a lease that was used to store a value. */
  void fill(Lease lease) {
    remove(lease);
    counts.filled++;
  }

  /** Ends a lease that its holder gave up without storing a value. */
  void release(Lease lease) {
    remove(lease);
    counts.released++;
  }

  /** Counts a value that was rejected because its lease was no longer valid. */
  void countRejected() {
    counts.rejected++;
  }

  private void remove(Lease lease) {
    byKey.remove(lease.key());
    memory.add(-bytes(lease.key().bytes().length));
    byEnd.remove(lease);
  }

  /**
   * Invalidates the lease on a key that was changed or deleted, because the value being loaded is
   * now out of date.
   */
  public void invalidate(Keyspace keys, byte[] array, int offset, int length) {
    if (byKey.isEmpty()) {
      return;
    }
    Lease lease = byKey.get(DatabaseKey.of(keys.number(), array, offset, length));
    if (lease != null) {
      remove(lease);
      counts.invalidated++;
    }
  }

  /** Invalidates all leases of a database that was flushed or swapped. */
  public void invalidateAll(int database) {
    for (Lease lease : byEnd.toArray(Lease[]::new)) {
      if (lease.key().database() == database) {
        remove(lease);
        counts.invalidated++;
      }
    }
  }

  /** Moves the end of every lease by {@code ms}. */
  public void shift(long ms) {
    byKey.replaceAll((key, lease) -> new Lease(key, lease.token(), lease.endMs() + ms));
    byEnd.clear();
    byEnd.addAll(byKey.values());
  }

  @Override
  public int run(Databases databases, Effects effects, int max) {
    int ended = 0;
    while (ended < max && !byEnd.isEmpty() && byEnd.first().endMs() <= databases.now()) {
      Lease lease = byEnd.first();
      remove(lease);
      counts.expired++;
      byte[] key = lease.key().bytes();
      effects.wake(databases.database(lease.key().database()), key, 0, key.length);
      ended++;
    }
    return ended;
  }

  @Override
  public long nextDeadline() {
    return byEnd.isEmpty() ? Keyspace.NO_EXPIRY : byEnd.first().endMs();
  }
}
