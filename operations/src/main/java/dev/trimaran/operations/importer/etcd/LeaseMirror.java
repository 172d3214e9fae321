package dev.trimaran.operations.importer.etcd;

import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.operations.importer.model.ImportReport;
import dev.trimaran.raft.client.KvClient;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Gives the target the source's leases, and renews them there until the import ends. Only the
 * source decides when a lease ends. Leases are never renewed at the source.
 *
 * <p>A lease keeps its ID and its granted TTL. The API cannot set the remaining TTL separately, and
 * granting only the remaining TTL would shorten every later renewal. The lease could then expire
 * while its holder still relies on it. A full TTL is what etcd itself gives after a leader change.
 */
final class LeaseMirror implements AutoCloseable {

  private static final Duration RENEWAL_CHECK_INTERVAL = Duration.ofMillis(200);
  private static final int RENEWALS_PER_TTL = 3;

  private record Held(long ttlSeconds, long renewedNanos) {
    boolean isDue() {
      return System.nanoTime() - renewedNanos
          >= TimeUnit.SECONDS.toNanos(ttlSeconds) / RENEWALS_PER_TTL;
    }
  }

  private final Store source;
  private final Store target;
  private final Guards guards;
  private final Map<Long, Held> held = new ConcurrentHashMap<>();
  private final AtomicReference<@Nullable RuntimeException> failure = new AtomicReference<>();
  private final ScheduledExecutorService renewals =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("leases").factory());

  LeaseMirror(Store source, Store target, Guards guards) {
    this.guards = guards;
    this.source = source;
    this.target = target;
    long millis = RENEWAL_CHECK_INTERVAL.toMillis();
    var _ =
        renewals.scheduleWithFixedDelay(
            () -> renew(Held::isDue), millis, millis, TimeUnit.MILLISECONDS);
  }

  static OutOfSyncException lostLease() {
    return new OutOfSyncException("a lease has ended on the target but not on the source");
  }

  /** Grants the source's leases, and revokes the ended ones. Other clients' leases remain. */
  void synchronize() {
    Set<Long> wanted = source.leases();
    Set<Long> surplus = new HashSet<>(target.leases());
    surplus.removeAll(wanted);
    surplus.removeIf(lease -> !guards.mayRevoke(lease));
    Set<Long> ended = ConcurrentHashMap.newKeySet();
    Concurrently.forEach(
        surplus,
        lease -> {
          // A follower's list may lack a new lease, but the leader answers the request for the TTL.
          if (source.grantedTtl(lease) == 0) {
            ended.add(lease);
          }
        });
    guards.checkSource();
    Concurrently.forEach(ended, this::revoke);
    grant(wanted);
  }

  /** Grants the leases that the target lacks, and returns the leases that the source has ended. */
  Set<Long> grant(Set<Long> leases) {
    Set<Long> ended = ConcurrentHashMap.newKeySet();
    List<Long> missing = leases.stream().filter(lease -> !held.containsKey(lease)).toList();
    guards.claimLeases(missing);
    Concurrently.forEach(
        missing,
        lease -> {
          long ttl = source.grantedTtl(lease);
          if (ttl == 0) {
            ended.add(lease);
          } else {
            grant(lease, ttl);
          }
        });
    return ended;
  }

  private void grant(long lease, long ttl) {
    while (!target.grant(lease, ttl)) {
      // The target raises a TTL that is below its minimum, so a longer TTL is accepted.
      if (target.grantedTtl(lease) >= ttl && keepAlive(lease)) {
        break;
      }
      revoke(lease);
    }
    held.put(lease, new Held(ttl, System.nanoTime()));
  }

  private void revoke(long lease) {
    held.remove(lease);
    target.revoke(lease);
  }

  private boolean keepAlive(long lease) {
    return target.retrying(client -> KvClient.join(client.keepAlive(lease))).getTTL() > 0;
  }

  private void renew(Predicate<Held> isSelected) {
    try {
      Concurrently.forEach(
          held.entrySet().stream().filter(entry -> isSelected.test(entry.getValue())).toList(),
          entry -> {
            Held before = entry.getValue();
            Held after = new Held(before.ttlSeconds(), System.nanoTime());
            if (keepAlive(entry.getKey())) {
              held.replace(entry.getKey(), before, after);
            } else if (held.remove(entry.getKey(), before)) {
              failure.set(lostLease());
            }
          });
    } catch (TrimaranException e) {
      failure.set(e);
    }
  }

  /** Renews every lease, so that its holder has a full TTL in which to reach the target. */
  void renewAll() {
    renew(_ -> true);
    check();
  }

  /** Throws the failure of a renewal, if there was one since the previous call. */
  void check() {
    RuntimeException thrown = failure.getAndSet(null);
    if (thrown != null) {
      throw thrown;
    }
  }

  /** Discards what is known about the target's leases, so that each is verified before its use. */
  void forgetAll() {
    held.clear();
  }

  /** Reports each lease of the source that the target lacks, or has with a shorter TTL. */
  void compare(ImportReport report) {
    Set<Long> leases = source.leases();
    Concurrently.forEach(
        leases,
        lease -> {
          long found = target.grantedTtl(lease);
          if (found < source.grantedTtl(lease)) {
            report.difference(
                "lease " + Long.toHexString(lease),
                found == 0 ? "missing from the target" : "the target has a shorter TTL");
          }
        });
    report.compared("leases", leases.size());
  }

  @Override
  public void close() {
    renewals.shutdownNow();
  }
}
