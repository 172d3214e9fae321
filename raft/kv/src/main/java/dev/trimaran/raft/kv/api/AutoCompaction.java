package dev.trimaran.raft.kv.api;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Decides when to compact history automatically, and up to which revision, following etcd's rules.
 *
 * <p>With revision-based retention, it checks every five minutes. With periodic retention, it first
 * compacts after one period, and then once per period or once per hour, whichever is more frequent.
 * Each periodic compaction removes the history before the revision that was current one period
 * earlier. Followers also sample revisions, so that a new leader can continue the schedule.
 */
final class AutoCompaction {

  /** Returned by {@link #due} when there is nothing to compact. */
  static final long NOTHING = 0;

  private static final Duration BY_REVISIONS = Duration.ofMinutes(5);
  private static final Duration LONGEST_PAUSE = Duration.ofHours(1);

  /**
   * The number of revision samples taken between two compactions. A revision is therefore compacted
   * at most one tenth of the interval late.
   */
  private static final int NOTES = 10;

  private record Note(long at, long revision) {}

  private final HistoryRetention retention;
  private final long pauseNanos;
  private final Deque<Note> notes = new ArrayDeque<>();
  private long nextNote;
  private long nextCut;

  /** The revision that was current one period ago. */
  private long old = NOTHING;

  /** The last revision that was due; it stays due until it is compacted. */
  private long asked = NOTHING;

  AutoCompaction(HistoryRetention retention, long now) {
    this.retention = retention;
    Duration first =
        retention instanceof HistoryRetention.Period(var period) ? period : BY_REVISIONS;
    Duration pause = first.compareTo(LONGEST_PAUSE) < 0 ? first : LONGEST_PAUSE;
    this.pauseNanos = pause.toNanos();
    this.nextNote = now;
    this.nextCut = now + first.toNanos();
  }

  /**
   * Returns the revision up to which history should be compacted now, or {@link #NOTHING}.
   *
   * @param revision the current revision of the store
   * @param compacted the revision of the last compaction
   * @param leads whether this node is the leader; only the leader compacts, and a new leader
   *     performs any overdue compaction
   */
  long due(long now, long revision, long compacted, boolean leads) {
    if (retention instanceof HistoryRetention.All || now - nextNote < 0) {
      return NOTHING;
    }
    nextNote = now + pauseNanos / NOTES;
    long wanted =
        switch (retention) {
          case HistoryRetention.All _ -> NOTHING;
          case HistoryRetention.Revisions(long count) -> revision - count;
          case HistoryRetention.Period(Duration period) -> noted(now, revision, period.toNanos());
        };
    if (!leads) {
      return NOTHING;
    }
    long done = Math.max(NOTHING, compacted);
    if (asked <= done && now - nextCut >= 0 && wanted > done) {
      nextCut = now + pauseNanos;
      asked = wanted;
    }
    return asked > done ? asked : NOTHING;
  }

  private long noted(long now, long revision, long periodNanos) {
    notes.add(new Note(now, revision));
    while (!notes.isEmpty() && now - notes.getFirst().at() >= periodNanos) {
      old = notes.removeFirst().revision();
    }
    return old;
  }
}
