package dev.trimaran.server.metrics;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.trimaran.base.LatencyBuckets;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLongArray;
import org.jspecify.annotations.Nullable;

/**
 * An immutable latency histogram with {@link LatencyBuckets}. Nodes report histograms instead of
 * percentiles, because the percentiles of several nodes or seconds cannot be combined.
 */
public final class LatencyCounts {

  public static final LatencyCounts NONE = new LatencyCounts(Map.of());

  // Arrays take a third of a map's memory, and a node keeps thousands of histograms.
  private final long[] boundsMicros;
  private final long[] counts;

  /** Creates a histogram from counts by upper bound in microseconds. */
  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  public LatencyCounts(Map<Long, Long> byUpperBound) {
    Map<Long, Long> used = new TreeMap<>(byUpperBound);
    used.values().removeIf(count -> count <= 0);
    boundsMicros = used.keySet().stream().mapToLong(Long::longValue).toArray();
    counts = used.values().stream().mapToLong(Long::longValue).toArray();
  }

  /** Counts durations. This class is thread-safe. */
  static final class Recorder {
    private final AtomicLongArray buckets = new AtomicLongArray(LatencyBuckets.COUNT);

    void add(long nanos) {
      buckets.incrementAndGet(LatencyBuckets.index(nanos / 1000));
    }

    LatencyCounts counts() {
      return new LatencyCounts(LatencyBuckets.byUpperBound(buckets::get));
    }
  }

  /** Returns the counts of the buckets that are not empty, by upper bound in microseconds. */
  @JsonValue
  public Map<Long, Long> byUpperBound() {
    Map<Long, Long> all = new TreeMap<>();
    for (int i = 0; i < counts.length; i++) {
      all.put(boundsMicros[i], counts[i]);
    }
    return all;
  }

  LatencyCounts plus(LatencyCounts other) {
    return combine(other, 1);
  }

  LatencyCounts minus(LatencyCounts other) {
    return combine(other, -1);
  }

  private LatencyCounts combine(LatencyCounts other, int sign) {
    Map<Long, Long> sums = byUpperBound();
    other.byUpperBound().forEach((bound, count) -> sums.merge(bound, sign * count, Long::sum));
    return new LatencyCounts(sums);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof LatencyCounts that && byUpperBound().equals(that.byUpperBound());
  }

  @Override
  public int hashCode() {
    return byUpperBound().hashCode();
  }

  @Override
  public String toString() {
    return byUpperBound().toString();
  }
}
