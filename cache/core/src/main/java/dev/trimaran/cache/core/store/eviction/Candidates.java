package dev.trimaran.cache.core.store.eviction;

/**
 * A pool of the best eviction candidates found by random sampling. Each candidate has a rank, a
 * number that says how suitable it is for eviction. The candidate with the highest rank is evicted
 * first. As in Redis 3.0 and later, the pool is kept between evictions, so that a few samples per
 * eviction are enough to approximate the ideal eviction order.
 *
 * <p>A candidate is identified by a key hash and a database number. Before evicting a candidate,
 * the caller must check that the entry still exists and has not been accessed since it was sampled.
 */
public final class Candidates {

  private static final int CAPACITY = 16;

  private final long[] hashes = new long[CAPACITY];
  private final int[] databases = new int[CAPACITY];
  private final long[] ranks = new long[CAPACITY];
  private int count;

  /**
   * Adds a candidate to the pool. If the pool is full, the new candidate replaces the lowest-ranked
   * candidate, unless its own rank is even lower.
   */
  public void offer(long hash, int database, long rank) {
    for (int i = 0; i < count; i++) {
      if (hashes[i] == hash && databases[i] == database) {
        return;
      }
    }
    int at = count;
    while (at > 0 && ranks[at - 1] > rank) {
      at--;
    }
    if (count == CAPACITY) {
      if (at == 0) {
        return;
      }
      at--;
      shift(1, 0, at);
    } else {
      shift(at, at + 1, count - at);
      count++;
    }
    hashes[at] = hash;
    databases[at] = database;
    ranks[at] = rank;
  }

  /** Removes the best candidate from the pool. Returns false if the pool is empty. */
  public boolean take() {
    if (count == 0) {
      return false;
    }
    count--;
    return true;
  }

  /** Returns the hash of the candidate last removed by {@link #take}. */
  public long hash() {
    return hashes[count];
  }

  /** Returns the database of the candidate last removed by {@link #take}. */
  public int database() {
    return databases[count];
  }

  /**
   * Returns the rank of the candidate last removed by {@link #take}, as it was passed to {@link
   * #offer}.
   */
  public long rank() {
    return ranks[count];
  }

  /** Removes all candidates. */
  public void clear() {
    count = 0;
  }

  private void shift(int from, int to, int length) {
    System.arraycopy(hashes, from, hashes, to, length);
    System.arraycopy(databases, from, databases, to, length);
    System.arraycopy(ranks, from, ranks, to, length);
  }
}
