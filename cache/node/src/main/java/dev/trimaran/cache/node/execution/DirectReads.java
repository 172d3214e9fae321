package dev.trimaran.cache.node.execution;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.port.Clock;
import dev.trimaran.cache.core.commands.topkeys.HotKeys;
import dev.trimaran.cache.core.store.Store;
import dev.trimaran.cache.core.store.StoreReader;
import dev.trimaran.cache.core.store.StoredValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Serves the hits and misses of an embedded cache without a command, so that readers run in
 * parallel. This class is thread-safe.
 *
 * <p>A result of null does not mean that the key is missing. It means that the caller must run the
 * command, which handles everything that has side effects: an expired key is removed, a stale value
 * needs a lease, and a miss may publish an event.
 */
public final class DirectReads {

  /** The kinds of read, which correspond to {@code GET}, {@code GETLEASE} and {@code PTTL}. */
  public enum Kind {
    /** Returns a string as a {@code byte[]}, or {@link #MISS}. */
    VALUE,
    /** Returns a string as a {@link String}, decoded from UTF-8, or {@link #MISS}. */
    TEXT,
    /** Returns a string whose soft TTL has not passed, as a {@code byte[]}. */
    FRESH_VALUE,
    /**
     * Returns the remaining TTL of an entry of any type as a {@link Long}, in milliseconds, or -1
     * if it has none. This does not protect the entry from eviction.
     */
    TTL
  }

  /** The result for a missing key. */
  public static final Object MISS = new Object();

  /**
   * Longer strings are copied under the read lock. An optimistic copy would often be wasted, and
   * must not allocate a huge array because of a length that was read during a change.
   */
  private static final int MAX_OPTIMISTIC_BYTES = 64 << 10;

  private final StoreLock lock;
  private final StoreReader store;
  private final HotKeys hotKeys;
  private final Clock clock;
  private final LongAdder hits = new LongAdder();
  private final LongAdder misses = new LongAdder();
  private long publishedMisses;

  /** Serializes the readers that update {@link #hotKeys}. The read lock excludes commands. */
  private final ReentrantLock sampling = new ReentrantLock();

  /** Creates the reader of a store, and adds its hits to the store's statistics. */
  public DirectReads(StoreLock lock, Store store, HotKeys hotKeys, Clock clock) {
    this.lock = lock;
    this.store = store.reader(hits::sum);
    this.hotKeys = hotKeys;
    this.clock = clock;
  }

  /**
   * Adds the misses since the last call to the store's statistics, and returns their number. Must
   * be called in an exclusive section.
   */
  public long publishMisses() {
    long count = misses.sum() - publishedMisses;
    if (count > 0) {
      publishedMisses += count;
      store.countMisses(count);
    }
    return count;
  }

  /**
   * Reads a key. Returns null if the caller must run the command. The result's class depends on the
   * {@link Kind}, because a typed wrapper would be another allocation for each hit.
   */
  public @Nullable Object read(int database, byte[] key, Kind kind) {
    long random = ThreadLocalRandom.current().nextLong();
    long stamp = lock.tryOptimisticRead();
    if (stamp != 0 && !isSampled(random)) {
      try {
        StoredValue found = find(database, key);
        if (found != null) {
          // The stamp covers the clock, so the entry is unchanged at the time that the clock
          // returns.
          long nowMs = clock.currentTimeMillis();
          if (isHit(found, kind, nowMs) && !needsLock(found, kind, nowMs, random)) {
            Object hit = hit(found, kind, nowMs);
            if (lock.validate(stamp)) {
              hits.increment();
              return hit;
            }
          }
        } else if (answersMiss(kind) && lock.validate(stamp)) {
          misses.increment();
          return MISS;
        } else if (lock.validate(stamp)) {
          return null;
        }
      } catch (RuntimeException e) {
        if (lock.validate(stamp)) {
          throw e; // The store did not change, so the cause is not an inconsistent read.
        }
      }
    }
    return readLocked(database, key, kind, random);
  }

  private boolean answersMiss(Kind kind) {
    return (kind == Kind.VALUE || kind == Kind.TEXT)
        && lock.allowedReads() == StoreLock.Reads.HITS_AND_MISSES;
  }

  private boolean needsLock(StoredValue found, Kind kind, long nowMs, long random) {
    return kind != Kind.TTL
        && (found.length() > MAX_OPTIMISTIC_BYTES
            || store.changesAccessStats(found, nowMs, (int) random));
  }

  private @Nullable Object readLocked(int database, byte[] key, Kind kind, long random) {
    if (!StackProbe.hasRoom()) {
      return null;
    }
    long stamp = lock.readLock();
    try {
      long nowMs = clock.currentTimeMillis();
      StoredValue found = find(database, key);
      if (found == null && answersMiss(kind)) {
        count(misses, database, key, nowMs, random);
        return MISS;
      }
      if (found == null || !isHit(found, kind, nowMs)) {
        return null;
      }
      if (kind != Kind.TTL) {
        store.recordAccess(found, nowMs, (int) random);
      }
      count(hits, database, key, nowMs, random);
      return hit(found, kind, nowMs);
    } finally {
      lock.unlockRead(stamp);
    }
  }

  /**
   * Reads several strings atomically. Returns null if the caller must run the command, for example
   * because a key is missing.
   */
  public @Nullable List<byte[]> readAll(int database, List<byte[]> keys) {
    if (!StackProbe.hasRoom()) {
      return null;
    }
    long stamp = lock.readLock();
    try {
      long nowMs = clock.currentTimeMillis();
      List<StoredValue> entries = new ArrayList<>(keys.size());
      for (byte[] key : keys) {
        StoredValue found = find(database, key);
        if (found == null || !isHit(found, Kind.VALUE, nowMs)) {
          return null;
        }
        entries.add(found);
      }
      List<byte[]> values = new ArrayList<>(keys.size());
      for (int i = 0; i < keys.size(); i++) {
        long random = ThreadLocalRandom.current().nextLong();
        store.recordAccess(entries.get(i), nowMs, (int) random);
        count(hits, database, keys.get(i), nowMs, random);
        values.add(copy(entries.get(i)));
      }
      return values;
    } finally {
      lock.unlockRead(stamp);
    }
  }

  private @Nullable StoredValue find(int database, byte[] key) {
    return lock.allowedReads() == StoreLock.Reads.NONE ? null : store.find(database, key);
  }

  private static boolean isHit(StoredValue found, Kind kind, long nowMs) {
    return !found.isExpired(nowMs)
        && (kind == Kind.TTL || found.isString())
        && !(kind == Kind.FRESH_VALUE && found.isStale(nowMs));
  }

  private static Object hit(StoredValue found, Kind kind, long nowMs) {
    return switch (kind) {
      case VALUE, FRESH_VALUE -> copy(found);
      case TEXT -> new String(found.array(), found.offset(), found.length(), UTF_8);
      case TTL -> found.expiryMs() < 0 ? -1 : found.expiryMs() - nowMs;
    };
  }

  private static byte[] copy(StoredValue found) {
    return Arrays.copyOfRange(found.array(), found.offset(), found.offset() + found.length());
  }

  /** Selects one in {@code hotkeys-sample} reads, using the high half of the random number. */
  private boolean isSampled(long random) {
    int interval = hotKeys.sample();
    return interval > 0 && (random >>> 32) * interval >>> 32 == 0;
  }

  /** Counts a read under the read lock. A sample is dropped rather than delay a writer. */
  private void count(LongAdder counter, int database, byte[] key, long nowMs, long random) {
    counter.increment();
    if (isSampled(random) && sampling.tryLock()) {
      try {
        hotKeys.record(database, key, nowMs);
      } finally {
        sampling.unlock();
      }
    }
  }
}
