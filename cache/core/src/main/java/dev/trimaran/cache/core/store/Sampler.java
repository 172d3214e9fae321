package dev.trimaran.cache.core.store;

import dev.trimaran.base.InvariantViolation;
import dev.trimaran.cache.core.store.eviction.AccessStats;
import dev.trimaran.cache.core.store.eviction.Candidates;
import dev.trimaran.cache.core.store.eviction.Policy;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import org.jspecify.annotations.Nullable;

/**
 * Implements Redis's eviction policies. The LRU and LFU policies take a random sample of entries
 * and evict the best candidate. The random policies evict a random entry, and {@code volatile-ttl}
 * evicts the entry that expires first.
 */
final class Sampler {

  /**
   * Determines how entries with a TTL are found. If fewer than one in {@value} entries has a TTL,
   * random sampling would rarely hit such an entry, so the expiry timers are searched instead.
   */
  private static final int RARE_TTL_RATIO = 16;

  private static final int MAX_TRIES = 8 * RARE_TTL_RATIO;

  private final StoreState state;
  private final @Nullable Database[] databases;
  private final VolatileEntries volatileEntries;
  private final Candidates candidates = new Candidates();

  Sampler(StoreState state, @Nullable Database[] databases) {
    this.state = state;
    this.databases = databases;
    volatileEntries = new VolatileEntries(state);
  }

  /**
   * Discards all eviction candidates. This is needed after a policy change, which invalidates their
   * ranks, and after {@code SWAPDB}, which invalidates their database numbers.
   */
  void clearCandidates() {
    candidates.clear();
  }

  /** Evicts one entry and returns its size in bytes. Returns 0 if there is nothing to evict. */
  long evictOne() {
    return switch (state.policy.ranking()) {
      case NONE, QUEUES -> 0;
      case RANDOM -> evict(pickRandom());
      case TTL -> evict(volatileEntries.nextToExpire());
      case RECENCY, FREQUENCY -> evictBest();
    };
  }

  private long evictBest() {
    for (int i = 0; i < state.samples; i++) {
      long handle = pickRandom();
      if (handle == Keyspace.ABSENT) {
        return 0;
      }
      Database database = state.slabs.of(handle).log.owner;
      long hash = database.entries().records.hash(handle, state.hasher);
      candidates.offer(hash, database.number(), rank(database, handle));
    }
    while (candidates.take()) {
      Database database = databases[candidates.database()];
      if (database != null) {
        long handle = database.entries().index(candidates.hash()).findByHash(candidates.hash());
        boolean exists = handle != Keyspace.ABSENT && isEligible(database, handle);
        if (exists && rank(database, handle) >= candidates.rank()) {
          return evict(handle);
        }
      }
    }
    return evict(pickRandom());
  }

  private long evict(long handle) {
    if (handle == Keyspace.ABSENT) {
      return 0;
    }
    Database database = state.slabs.of(handle).log.owner;
    long bytes = database.bytes(handle);
    database.evict(handle);
    return bytes;
  }

  /** Returns an entry's eviction rank. The entry with the highest rank is evicted first. */
  private long rank(Database database, long handle) {
    if (state.policy.ranking() == Policy.Ranking.FREQUENCY) {
      return AccessStats.NEW_FREQUENCY - database.frequency(handle);
    }
    return database.idleSeconds(handle);
  }

  private boolean isEligible(Database database, long handle) {
    return state.owns(database.entries().records, handle)
        && (!state.policy.volatileOnly() || database.expiryTime(handle) != Keyspace.NO_EXPIRY);
  }

  /**
   * Returns the handle of a random entry that the policy may evict, or {@link Keyspace#ABSENT} if
   * there is none.
   */
  private long pickRandom() {
    long total = 0;
    long evictable = 0;
    for (Database database : databases) {
      if (database != null) {
        Entries entries = database.entries();
        total += entries.ownedCount();
        evictable +=
            state.policy.volatileOnly()
                ? Math.min(entries.volatileCount(), entries.ownedCount())
                : entries.ownedCount();
      }
    }
    if (evictable == 0) {
      return Keyspace.ABSENT;
    }
    for (int i = 0; i < MAX_TRIES && evictable > total / RARE_TTL_RATIO; i++) {
      Database database = choose(Math.floorMod(state.randomness.nextLong(), total));
      long handle = database.entries().random(false);
      if (isEligible(database, handle)) {
        return handle;
      }
    }
    return volatileEntries.pickRandom();
  }

  private Database choose(long entry) {
    long remaining = entry;
    Database last = null;
    for (Database database : databases) {
      if (database != null && database.entries().ownedCount() > 0) {
        last = database;
        remaining -= database.entries().ownedCount();
        if (remaining < 0) {
          break;
        }
      }
    }
    if (last == null) {
      throw new InvariantViolation("at least one database must have entries");
    }
    return last;
  }
}
