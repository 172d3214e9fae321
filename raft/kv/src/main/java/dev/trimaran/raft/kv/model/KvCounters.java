package dev.trimaran.raft.kv.model;

import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;

/**
 * Counts the operations of this node's store since the process started, for metrics. The counts are
 * not replicated, and they include the commands replayed at startup. This class is thread-safe.
 */
public final class KvCounters {

  /** The counted operations. Each operation inside a transaction is counted separately. */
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
