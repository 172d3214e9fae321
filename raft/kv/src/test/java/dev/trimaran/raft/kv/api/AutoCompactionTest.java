package dev.trimaran.raft.kv.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.raft.kv.api.config.HistoryRetention;
import dev.trimaran.raft.kv.api.quota.AutoCompaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;
import org.junit.jupiter.api.Test;

class AutoCompactionTest {

  private static final long SECOND = 1_000_000_000L;

  /**
   * Simulates one write per second, and returns each compaction as {@code second:revision}.
   *
   * @param leads selects the seconds in which this node is the leader
   * @param succeeds selects the seconds in which a compaction succeeds
   */
  private static List<String> run(
      HistoryRetention retention, int minutes, LongPredicate leads, LongPredicate succeeds) {
    List<String> cuts = new ArrayList<>();
    AutoCompaction compaction = new AutoCompaction(retention, -SECOND); // may be negative
    long compacted = -1;
    for (long second = 0; second <= minutes * 60L; second++) {
      long now = (second - 1) * SECOND;
      long due = compaction.dueRevision(now, second + 1, compacted, leads.test(second));
      if (due != AutoCompaction.NOTHING) {
        cuts.add(second + ":" + due);
        compacted = succeeds.test(second) ? due : compacted;
      }
    }
    return cuts;
  }

  private static List<String> run(HistoryRetention retention, int minutes) {
    return run(retention, minutes, _ -> true, _ -> true);
  }

  @Test
  void boundedRetentionStaysBelowTheQuotaAndKeepsSomeHistory() {
    var period = new HistoryRetention.Period(Duration.ofMinutes(5));
    var bounded = new HistoryRetention.Bounded(period);
    assertThat(run(bounded, 20)).isEqualTo(run(period, 20));
    assertThat(new AutoCompaction(period, 0).earlyRevision(999, -1, 999, 1_000)).isZero();
    for (long currentBytes : List.of(0L, 500L, 900L)) {
      var compaction = new AutoCompaction(bounded, 0);
      long compacted = 0;
      for (long revision = 5; revision < 10_000; revision += 5) { // Each revision has one byte.
        long size = currentBytes + revision - compacted;
        assertThat(size).isLessThan(1_000);
        compacted = Math.max(compacted, compaction.earlyRevision(revision, compacted, size, 1_000));
        assertThat(revision - compacted).isGreaterThan(revision < 100 ? 0 : 10);
      }
    }
  }

  @Test
  void doesNotCompactWithoutARetentionPolicy() {
    assertThat(run(new HistoryRetention.All(), 600)).isEmpty();
  }

  @Test
  void revisionRetentionCompactsEveryFiveMinutes() {
    assertThat(run(new HistoryRetention.Revisions(100), 15))
        .containsExactly("300:201", "600:501", "900:801");
    assertThat(run(new HistoryRetention.Revisions(100_000), 600)).isEmpty();
  }

  @Test
  void periodicRetentionCompactsEveryPeriodAndAtLeastHourly() {
    assertThat(run(new HistoryRetention.Period(Duration.ofMinutes(5)), 11))
        .containsExactly("300:1", "600:301");
    assertThat(run(new HistoryRetention.Period(Duration.ofHours(2)), 240))
        .containsExactly("7200:1", "10800:3601", "14400:7201");
  }

  @Test
  void aNewLeaderRunsAnOverdueCompaction() {
    assertThat(run(new HistoryRetention.Revisions(100), 15, second -> second >= 400, _ -> true))
        .containsExactly("420:321", "720:621");
    assertThat(
            run(new HistoryRetention.Period(Duration.ofMinutes(5)), 12, s -> s >= 400, _ -> true))
        .containsExactly("420:121", "720:421");
  }

  @Test
  void retriesAFailedCompactionAfterThirtySeconds() {
    assertThat(run(new HistoryRetention.Revisions(100), 10, _ -> true, second -> second >= 350))
        .containsExactly("300:201", "330:201", "360:201", "600:501");
  }
}
