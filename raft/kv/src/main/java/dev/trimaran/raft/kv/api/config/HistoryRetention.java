package dev.trimaran.raft.kv.api.config;

import dev.trimaran.base.Checks;
import java.time.Duration;

/**
 * A policy for how much history the store keeps. The leader automatically compacts older revisions.
 */
public sealed interface HistoryRetention {

  /** Keeps all history until a client requests a compaction. */
  record All() implements HistoryRetention {}

  /** Discards history only when the store approaches its quota. */
  record WithinQuota() implements HistoryRetention {}

  /**
   * Like {@link WithinQuota} in a store that recorded this default when it was founded, and like
   * {@link All} in an older store, whose clients may rely on the whole history.
   */
  record ClusterDefault() implements HistoryRetention {}

  /** Keeps the latest {@code count} revisions. */
  record Revisions(long count) implements HistoryRetention {
    public Revisions {
      Checks.argument(count > 0, "count must be positive");
    }
  }

  /** Like {@link Period}, but discards history early when the store approaches its quota. */
  record Bounded(Period period) implements HistoryRetention {}

  /** Keeps every revision that was current at some point during the last {@code duration}. */
  record Period(Duration duration) implements HistoryRetention {
    public Period {
      Checks.argument(duration.isPositive(), "duration must be positive");
    }
  }
}
