package dev.trimaran.raft.kv.api.lease;

import dev.trimaran.raft.client.etcd.LeaseCheckpoint;
import dev.trimaran.raft.kv.lease.LeaseTable.Lease;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides when leases expire. The lease clock is active only on the leader, keeps its state in
 * memory, and uses the leader's monotonic clock.
 *
 * <p>A <em>checkpoint</em> is a log entry that records the remaining TTL of a lease. A new leader
 * restarts the timer of each lease with the TTL from its last checkpoint, or with the full TTL if
 * there is no checkpoint. It adds one election timeout to a full TTL, as etcd does.
 *
 * <p>etcd writes a checkpoint only every five minutes, so frequent elections keep an abandoned
 * lease alive. Here, a new leader writes checkpoints after 1, 2, 4 and more seconds for each lease
 * that has not been renewed in its term. At least about half of each term thus counts toward the
 * TTL.
 *
 * <p>All times are values of {@code Clock.nanoTime()}. This class is thread-safe.
 */
final class LeaseClock {

  private static final long NANOS_PER_SECOND = 1_000_000_000L;
  private static final long MAX_SECONDS = Long.MAX_VALUE / 4 / NANOS_PER_SECOND;

  /** The interval between checkpoints of a long-lived lease. */
  static final long CHECKPOINT_INTERVAL_NANOS = 300 * NANOS_PER_SECOND;

  /** The time from an election to the first checkpoint of a lease that is not renewed. */
  static final long FIRST_CHECKPOINT_NANOS = NANOS_PER_SECOND;

  private static final CompletableFuture<?> NO_CHECKPOINT = CompletableFuture.completedFuture(null);

  /** How long to wait for an expired lease to be revoked before reporting it as expired again. */
  private static final long RETRY_NANOS = 3 * NANOS_PER_SECOND;

  /** The number of outdated queue entries that are tolerated beyond one for every two leases. */
  private static final int MAX_OUTDATED = 1024;

  /** The timers of one lease. A renewal updates them in place. */
  private static final class LeaseTimers {
    private final long id;
    private final long ttlSeconds;
    private long expiry;
    private long checkpoint;

    /** The removal of the lease's last checkpoint from the log, or null if none was proposed. */
    private @Nullable CompletableFuture<?> clearing;

    LeaseTimers(long id, long ttlSeconds, long expiry) {
      this.id = id;
      this.ttlSeconds = ttlSeconds;
      this.expiry = expiry;
    }
  }

  /**
   * A queue entry that holds the time at which a lease is next checked. If the lease is removed in
   * the meantime, the entry stays in the queue and is discarded at that time.
   */
  private record Due(long id, long at) {}

  private final Map<Long, LeaseTimers> running = new HashMap<>();
  private final PriorityQueue<Due> expiries = queue();
  private final PriorityQueue<Due> checkpoints = queue();
  private boolean isPrimary;
  private long promotedAt;

  private static PriorityQueue<Due> queue() {
    return new PriorityQueue<>((a, b) -> Long.signum(a.at() - b.at()));
  }

  synchronized boolean isPrimary() {
    return isPrimary;
  }

  /**
   * Starts the timers of all leases when this node becomes the leader. Each lease without a
   * checkpoint is extended by {@code extraNanos}.
   *
   * @param leases supplies the existing leases; the supplier is called only after this clock has
   *     started to record new grants, so that no lease is missed
   * @param checkpointNanos the time until the first checkpoints
   */
  synchronized void promote(
      long now, Supplier<List<Lease>> leases, long extraNanos, long checkpointNanos) {
    demote();
    isPrimary = true;
    promotedAt = now;
    leases.get().forEach(lease -> start(lease, now, extraNanos, checkpointNanos));
  }

  /** Stops the timers of all leases when this node is no longer the leader. */
  synchronized void demote() {
    isPrimary = false;
    running.clear();
    expiries.clear();
    checkpoints.clear();
  }

  /** Starts the timer of a newly granted lease. */
  synchronized void granted(Lease lease, long now) {
    if (isPrimary && !running.containsKey(lease.id())) {
      start(lease, now, 0, CHECKPOINT_INTERVAL_NANOS);
    }
  }

  synchronized void removed(long id) {
    running.remove(id);
    if (needsCleanup(expiries)) {
      expiries.clear();
      running.values().forEach(lease -> expiries.add(new Due(lease.id, lease.expiry)));
    }
  }

  /** Revocations and renewals leave entries behind, which may not be due for years. */
  private boolean needsCleanup(PriorityQueue<Due> queue) {
    return queue.size() > running.size() + running.size() / 2 + MAX_OUTDATED;
  }

  synchronized int queuedEntries() {
    return expiries.size() + checkpoints.size();
  }

  private void start(Lease lease, long now, long extraNanos, long checkpointNanos) {
    boolean hasCheckpoint = lease.remainingSeconds() > 0;
    long remaining =
        hasCheckpoint ? nanos(lease.remainingSeconds()) : nanos(lease.ttlSeconds()) + extraNanos;
    LeaseTimers started = new LeaseTimers(lease.id(), lease.ttlSeconds(), now + remaining);
    started.clearing = hasCheckpoint ? null : NO_CHECKPOINT;
    running.put(lease.id(), started);
    expiries.add(new Due(lease.id(), started.expiry));
    scheduleCheckpoint(started, now, checkpointNanos);
  }

  private void scheduleCheckpoint(LeaseTimers lease, long now, long delayNanos) {
    lease.checkpoint = now + delayNanos;
    if (lease.expiry - now > delayNanos) {
      checkpoints.add(new Due(lease.id, lease.checkpoint));
    }
    if (needsCleanup(checkpoints)) {
      List<Due> current =
          checkpoints.stream()
              .filter(due ->
                  running.get(due.id()) instanceof LeaseTimers timers
                      && timers.checkpoint == due.at())
              .distinct()
              .toList();
      checkpoints.clear();
      checkpoints.addAll(current);
    }
  }

  /** Converts seconds to nanoseconds. To avoid overflow, the result is capped at about 73 years. */
  private static long nanos(long seconds) {
    return Math.min(seconds, MAX_SECONDS) * NANOS_PER_SECOND;
  }

  /**
   * Renews a lease and returns its TTL in seconds. Returns empty if the lease is unknown or has
   * expired.
   */
  synchronized OptionalLong renew(long id, long now) {
    LeaseTimers lease = running.get(id);
    if (lease == null || lease.expiry - now <= 0) {
      return OptionalLong.empty();
    }
    lease.expiry = now + nanos(lease.ttlSeconds);
    scheduleCheckpoint(lease, now, CHECKPOINT_INTERVAL_NANOS);
    return OptionalLong.of(lease.ttlSeconds);
  }

  /**
   * Returns a future that completes once the log has no checkpoint of a renewed lease. Until then,
   * the next leader could restore the shorter TTL from before the renewal.
   *
   * @param clear proposes the removal of the checkpoint, if that is necessary
   */
  synchronized CompletableFuture<?> cleared(long id, Supplier<CompletableFuture<?>> clear) {
    LeaseTimers lease = running.get(id);
    if (lease == null) {
      return NO_CHECKPOINT;
    }
    if (lease.clearing == null || lease.clearing.isCompletedExceptionally()) {
      lease.clearing = clear.get().thenRun(() -> {});
    }
    return lease.clearing;
  }

  /** Returns the remaining TTL in whole seconds (at least 0), or empty if the lease is unknown. */
  synchronized OptionalLong remainingSeconds(long id, long now) {
    LeaseTimers lease = running.get(id);
    return lease == null
        ? OptionalLong.empty()
        : OptionalLong.of(
            Math.max(0, (lease.expiry - now) / NANOS_PER_SECOND)
                + Math.max(0, lease.ttlSeconds - MAX_SECONDS));
  }

  /** Returns the IDs of all leases, sorted by expiry time. */
  synchronized long[] idsByExpiry() {
    return running.values().stream()
        .sorted(
            Comparator.<LeaseTimers>comparingLong(lease -> lease.expiry)
                .thenComparingLong(lease -> lease.id))
        .mapToLong(lease -> lease.id)
        .toArray();
  }

  /**
   * Returns up to {@code limit} expired leases. A lease that is still not revoked after {@link
   * #RETRY_NANOS} is returned again.
   */
  synchronized List<Long> expired(long now, int limit) {
    List<Long> ids = new ArrayList<>();
    while (ids.size() < limit && !expiries.isEmpty() && expiries.peek().at() - now <= 0) {
      long id = expiries.remove().id();
      LeaseTimers lease = running.get(id);
      if (lease == null) {
        continue;
      }
      boolean hasExpired = lease.expiry - now <= 0;
      expiries.add(new Due(id, hasExpired ? now + RETRY_NANOS : lease.expiry));
      if (hasExpired) {
        ids.add(id);
      }
    }
    return ids;
  }

  /** Returns checkpoints for up to {@code limit} leases that are due for a checkpoint. */
  synchronized List<LeaseCheckpoint> checkpoints(long now, int limit) {
    List<LeaseCheckpoint> due = new ArrayList<>();
    while (due.size() < limit && !checkpoints.isEmpty() && checkpoints.peek().at() - now <= 0) {
      Due next = checkpoints.remove();
      LeaseTimers lease = running.get(next.id());
      if (lease == null || lease.checkpoint != next.at()) {
        continue;
      }
      due.add(
          LeaseCheckpoint.newBuilder()
              .setID(lease.id)
              .setRemainingTTL(Math.max(1, Math.ceilDiv(lease.expiry - now, NANOS_PER_SECOND)))
              .build());
      lease.clearing = null;
      scheduleCheckpoint(lease, now, Math.min(now - promotedAt, CHECKPOINT_INTERVAL_NANOS));
    }
    return due;
  }
}
