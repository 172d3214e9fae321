package dev.trimaran.cache.core.commands.topkeys;

import dev.trimaran.base.port.Randomness;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.KeyArgument;
import dev.trimaran.cache.core.commands.spec.KeyPositions;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.store.keyspace.DatabaseKey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Tracks the most frequently accessed keys of the last one to two minutes. On average, one in N
 * requests is sampled, and each key of a sampled request counts as N accesses. The intervals
 * between samples are random, so that a periodic workload cannot bias the result. The counts are
 * kept in two {@link SpaceSaving} tables, which swap roles every minute: one counts the current
 * minute, while the other holds the counts of the previous minute.
 */
public final class HotKeys {

  /** The default sampling interval: one in this many requests ({@code hotkeys-sample}). */
  public static final int DEFAULT_SAMPLE = 64;

  static final int CAPACITY = 256;
  private static final long WINDOW_MS = 60_000;
  private static final int MIN_SAMPLES = 2;

  /** Keys that receive less than 1/{@value} of all accesses are not reported. */
  private static final int THRESHOLD_DIVISOR = 1000;

  private SpaceSaving current = new SpaceSaving(CAPACITY);
  private SpaceSaving previous = new SpaceSaving(CAPACITY);
  private long currentSinceMs = -1;
  private long previousSinceMs = -1;
  private int sampleInterval = DEFAULT_SAMPLE;
  private int untilNext = 1;
  private long randomState;

  public HotKeys(Randomness randomness) {
    randomState = randomness.nextLong() | 1;
  }

  public int sample() {
    return sampleInterval;
  }

  /** Sets the sampling interval to one in this many requests. 0 disables sampling. */
  public void sample(int interval) {
    sampleInterval = interval;
    untilNext = interval == 0 ? 0 : 1;
    clear();
  }

  /**
   * Returns whether the current request is sampled and should be passed to {@link #record}. Must be
   * called once for each request.
   */
  public boolean shouldSample() {
    return untilNext > 0 && --untilNext == 0;
  }

  /** Counts the keys of a request. */
  public void record(CommandSpec spec, Arguments request, int database, long nowMs) {
    randomState ^= randomState << 13;
    randomState ^= randomState >>> 7;
    randomState ^= randomState << 17;
    untilNext = 1 + (int) ((randomState >>> 33) % (2L * sampleInterval - 1));
    rotate(nowMs);
    for (KeyArgument key : KeyPositions.of(spec, request)) {
      int index = key.index();
      current.add(
          database, request.array(), request.offset(index), request.length(index), sampleInterval);
    }
  }

  /** Counts a key that the caller has sampled with a probability of one in {@link #sample()}. */
  public void record(int database, byte[] key, long nowMs) {
    // Concurrent readers report slightly out of order, which must not restart the window.
    rotate(Math.max(nowMs, currentSinceMs));
    current.add(database, key, 0, key.length, sampleInterval);
  }

  private void rotate(long nowMs) {
    if (currentSinceMs < 0 || nowMs < currentSinceMs) {
      currentSinceMs = nowMs;
      previousSinceMs = nowMs;
    }
    if (nowMs - currentSinceMs < WINDOW_MS) {
      return;
    }
    boolean wasIdle = nowMs - currentSinceMs >= 2 * WINDOW_MS;
    SpaceSaving filled = current;
    current = previous;
    current.clear();
    previous = filled;
    previousSinceMs = currentSinceMs;
    currentSinceMs = nowMs;
    if (wasIdle) { // After a long idle period, the previous counts are out of date.
      previous.clear();
      previousSinceMs = nowMs;
    }
  }

  public void clear() {
    current.clear();
    previous.clear();
    currentSinceMs = -1;
    previousSinceMs = -1;
  }

  /** Returns the hottest keys in descending order of access rate. */
  public List<HotKey> hottest(int max, long nowMs) {
    rotate(nowMs);
    long total = current.total() + previous.total();
    long min = Math.max((long) MIN_SAMPLES * sampleInterval, total / THRESHOLD_DIVISOR);
    double seconds = Math.max(1, (nowMs - previousSinceMs) / 1000.0);
    List<HotKey> hot = new ArrayList<>();
    for (KeyCount each : mergedCounts()) {
      if (each.minCount() >= min && hot.size() < max) {
        hot.add(
            new HotKey(
                each.database(),
                each.key(),
                Math.round(each.count() / seconds),
                Math.round(each.error() / seconds),
                100.0 * each.count() / total));
      }
    }
    return hot;
  }

  private List<KeyCount> mergedCounts() {
    Map<DatabaseKey, KeyCount> all = new HashMap<>();
    for (SpaceSaving sketch : List.of(current, previous)) {
      for (KeyCount each : sketch.counts()) {
        all.merge(new DatabaseKey(each.database(), each.key()), each, HotKeys::sum);
      }
    }
    List<KeyCount> sorted = new ArrayList<>(all.values());
    sorted.sort(Comparator.comparingLong(KeyCount::minCount).reversed());
    return sorted;
  }

  private static KeyCount sum(KeyCount interval, KeyCount other) {
    return new KeyCount(
        interval.database(),
        interval.key(),
        interval.count() + other.count(),
        interval.error() + other.error());
  }
}
