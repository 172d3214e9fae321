package dev.trimaran.cache.core.store;

import dev.trimaran.base.InvariantViolation;
import dev.trimaran.cache.core.eviction.Candidates;
import dev.trimaran.cache.core.eviction.Policy;
import dev.trimaran.cache.core.eviction.Use;
import dev.trimaran.cache.core.keyspace.Keyspace;
import org.jspecify.annotations.Nullable;

/**
 * Implements Redis's eviction policies, which evict the best of a random sample of entries, or the
 * entry that expires first.
 */
final class Sampler {

  /**
   * If fewer than one in {@value} entries has a TTL, the timer wheel finds such entries faster than
   * random sampling does.
   */
  private static final int RARE = 16;

  private static final int TRIES = 8 * RARE;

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
   * Discards all candidates. This is needed when the policy changes their ranks or SWAPDB changes
   * their databases.
   */
  void forget() {
    candidates.clear();
  }

  /** Evicts one entry and returns its size in bytes, or 0 if there is nothing to evict. */
  long take() {
    return switch (state.policy.ranking()) {
      case NONE, QUEUES -> 0;
      case CHANCE -> evict(draw());
      case DEADLINE -> evict(volatileEntries.soonest());
      case RECENCY, FREQUENCY -> takeBest();
    };
  }

  private long takeBest() {
    for (int i = 0; i < state.samples; i++) {
      long place = draw();
      if (place == Keyspace.ABSENT) {
        return 0;
      }
      Database database = state.slabs.of(place).log.owner;
      long hash = database.entries().records.hash(place, state.hasher);
      candidates.offer(hash, database.number(), rank(database, place));
    }
    while (candidates.take()) {
      Database database = databases[candidates.database()];
      if (database != null) {
        long place = database.entries().index(candidates.hash()).findByHash(candidates.hash());
        boolean there = place != Keyspace.ABSENT && eligible(database, place);
        if (there && rank(database, place) >= candidates.rank()) {
          return evict(place);
        }
      }
    }
    return evict(draw());
  }

  private long evict(long place) {
    if (place == Keyspace.ABSENT) {
      return 0;
    }
    Database database = state.slabs.of(place).log.owner;
    long bytes = database.bytes(place);
    database.evict(place);
    return bytes;
  }

  /** The entry with the highest rank is evicted first. */
  private long rank(Database database, long place) {
    if (state.policy.ranking() == Policy.Ranking.FREQUENCY) {
      return Use.NEW_FREQUENCY - database.frequency(place);
    }
    return database.idleSeconds(place);
  }

  private boolean eligible(Database database, long place) {
    return state.owns(database.entries().records, place)
        && (!state.policy.volatileOnly() || database.deadline(place) != Keyspace.NO_DEADLINE);
  }

  /** Returns the handle of a random entry that the policy may evict, or {@link Keyspace#ABSENT}. */
  private long draw() {
    long all = 0;
    long some = 0;
    for (Database database : databases) {
      if (database != null) {
        Entries entries = database.entries();
        all += entries.ownedCount();
        some +=
            state.policy.volatileOnly()
                ? Math.min(entries.volatileCount(), entries.ownedCount())
                : entries.ownedCount();
      }
    }
    if (some == 0) {
      return Keyspace.ABSENT;
    }
    for (int i = 0; i < TRIES && some > all / RARE; i++) {
      Database database = choose(Math.floorMod(state.randomness.nextLong(), all));
      long place = database.entries().random(false);
      if (eligible(database, place)) {
        return place;
      }
    }
    return volatileEntries.any();
  }

  private Database choose(long entry) {
    long left = entry;
    Database last = null;
    for (Database database : databases) {
      if (database != null && database.entries().ownedCount() > 0) {
        last = database;
        left -= database.entries().ownedCount();
        if (left < 0) {
          break;
        }
      }
    }
    if (last == null) {
      throw new InvariantViolation("at least one database has entries");
    }
    return last;
  }
}
