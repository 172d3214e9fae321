package dev.trimaran.raft.kv.api.quota;

import dev.trimaran.raft.kv.api.config.HistoryRetention;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Decides when to compact history automatically, and up to which revision, following etcd's rules.
 *
 * <p>With revision-based retention, a compaction is due every five minutes. With periodic
 * retention, the first compaction is due after one retention period. Later compactions are due once
 * per period or once per hour, whichever is more frequent. Each periodic compaction removes the
 * history before the revision that was current one period earlier. Followers also record the
 * current revision at regular intervals, so that a new leader can continue the schedule.
 */
public final class AutoCompaction {

  /** Returned by {@link #dueRevision} when there is nothing to compact. */
  public static final long NOTHING = 0;

  private static final Duration REVISION_MODE_INTERVAL = Duration.ofMinutes(5);
  private static final Duration MAX_INTERVAL = Duration.ofHours(1);

  /**
   * The number of times the current revision is sampled between two compactions. Sampling delays
   * the compaction of a revision by at most one tenth of the compaction interval.
   */
  private static final int SAMPLES_PER_INTERVAL = 10;

  // The quarters of the free space that history may use before an early compaction.
  private static final int LEADER_QUARTERS = 2;
  private static final int FOLLOWER_QUARTERS = 3;

  private record Sample(long at, long revision) {}

  private final HistoryRetention retention;
  private final long intervalNanos;
  private final Deque<Sample> samples = new ArrayDeque<>();
  private final boolean isBounded;

  /**
   * The smallest size since the last early compaction, which estimates the size without history.
   */
  private long floorBytes;

  private long seenCompacted;
  private long nextSample;
  private long nextCompaction;
  private long earlyTarget = NOTHING;

  /** The revision that was current one retention period ago. */
  private long revisionOnePeriodAgo = NOTHING;

  /**
   * The target revision of the latest compaction that became due. {@link #dueRevision} keeps
   * returning this revision until the store has been compacted up to it.
   */
  private long requestedRevision = NOTHING;

  public AutoCompaction(HistoryRetention policy, long now) {
    this.retention =
        switch (policy) {
          case HistoryRetention.Bounded(var period) -> period;
          case HistoryRetention.WithinQuota _ -> new HistoryRetention.All();
          case HistoryRetention.ClusterDefault _ -> new HistoryRetention.All();
          default -> policy;
        };
    this.isBounded = !retention.equals(policy);
    Duration first =
        retention instanceof HistoryRetention.Period(var period) ? period : REVISION_MODE_INTERVAL;
    Duration pause = first.compareTo(MAX_INTERVAL) < 0 ? first : MAX_INTERVAL;
    this.intervalNanos = pause.toNanos();
    this.nextSample = now;
    this.nextCompaction = now + first.toNanos();
  }

  /**
   * Returns the revision up to which history should be compacted now, or {@link #NOTHING}.
   *
   * @param revision the current revision of the store
   * @param compacted the revision of the last compaction
   * @param isLeader whether this node is the leader; only the leader compacts, and a new leader
   *     performs any overdue compaction
   */
  public long dueRevision(long now, long revision, long compacted, boolean isLeader) {
    if (retention instanceof HistoryRetention.All || now - nextSample < 0) {
      return NOTHING;
    }
    nextSample = now + intervalNanos / SAMPLES_PER_INTERVAL;
    long target =
        switch (retention) {
          case HistoryRetention.Revisions(long count) -> revision - count;
          case HistoryRetention.Period(Duration period) -> sample(now, revision, period.toNanos());
          default -> throw new AssertionError("the constructor has replaced " + retention);
        };
    if (!isLeader) {
      return NOTHING;
    }
    long compactedUpTo = Math.max(NOTHING, compacted);
    if (requestedRevision <= compactedUpTo && now - nextCompaction >= 0 && target > compactedUpTo) {
      nextCompaction = now + intervalNanos;
      requestedRevision = target;
    }
    return requestedRevision > compactedUpTo ? requestedRevision : NOTHING;
  }

  /**
   * Returns the revision up to which the leader should compact to stay below the quota, or {@link
   * #NOTHING}. Three quarters of the history are discarded when half of the free space has been
   * used. A fixed threshold would leave no history at all once the current values exceeded it.
   */
  public long earlyRevision(long revision, long compacted, long sizeBytes, long quotaBytes) {
    return earlyRevision(revision, compacted, sizeBytes, quotaBytes, LEADER_QUARTERS);
  }

  /**
   * Like {@link #earlyRevision}, for a follower. It waits until three quarters of its free space
   * have been used since the last compaction, so it acts only if the leader has a larger quota.
   */
  public long followerRevision(long revision, long compacted, long sizeBytes, long quotaBytes) {
    if (compacted > seenCompacted) {
      seenCompacted = compacted;
      floorBytes = sizeBytes;
    }
    return earlyRevision(revision, compacted, sizeBytes, quotaBytes, FOLLOWER_QUARTERS);
  }

  private long earlyRevision(
      long revision, long compacted, long sizeBytes, long quotaBytes, int quarters) {
    if (!isBounded) {
      return NOTHING;
    }
    long compactedUpTo = Math.max(NOTHING, compacted);
    floorBytes = Math.min(floorBytes, sizeBytes);
    if (sizeBytes - floorBytes > (quotaBytes - floorBytes) / 4 * quarters) {
      floorBytes = sizeBytes;
      earlyTarget = revision - (revision - compactedUpTo) / 4;
    }
    return earlyTarget > compactedUpTo ? earlyTarget : NOTHING;
  }

  public boolean isBounded() {
    return isBounded;
  }

  private long sample(long now, long revision, long periodNanos) {
    samples.add(new Sample(now, revision));
    while (!samples.isEmpty() && now - samples.getFirst().at() >= periodNanos) {
      revisionOnePeriodAgo = samples.removeFirst().revision();
    }
    return revisionOnePeriodAgo;
  }
}
