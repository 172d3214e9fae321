package dev.trimaran.raft.kv.model;

import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;

/**
 * What this node's store has done since the process started, for metrics. The counts are no part of
 * the replicated state, and include the commands that were replayed at start-up. Thread-safe.
 */
public final class KvCounters {

  /** What is counted. Operations inside a transaction count singly. */
  public enum Counter {
    PUTS,
    DELETES,
    RANGES,
    WATCH_EVENTS,
    LEASES_GRANTED,
    LEASES_REVOKED,
    LEASES_RENEWED,
    LEASES_EXPIRED
  }

  private final Map<Counter, LongAdder> counts = new EnumMap<>(Counter.class);

  public KvCounters() {
    for (Counter counter : Counter.values()) {
      counts.put(counter, new LongAdder());
    }
  }

  public void add(Counter counter, long amount) {
    Objects.requireNonNull(counts.get(counter)).add(amount);
  }

  public long get(Counter counter) {
    return Objects.requireNonNull(counts.get(counter)).sum();
  }
}
