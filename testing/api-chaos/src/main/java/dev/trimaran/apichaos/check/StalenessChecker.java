package dev.trimaran.apichaos.check;

import dev.trimaran.apichaos.history.Action;
import dev.trimaran.apichaos.history.Fixture;
import dev.trimaran.apichaos.history.History;
import dev.trimaran.apichaos.history.Operation;
import dev.trimaran.linearizability.Call.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks that no read of the cache returns a value that was overwritten longer ago than the stated
 * bound. Each key has one writer at a time, and all values are unique.
 */
final class StalenessChecker {

  private static final int MIN_READS = 30;
  private static final int MIN_WRITES = 10;
  private static final Duration MAX_PRIMARY_STALENESS = Duration.ofSeconds(2);

  private record Version(String key, long value) {}

  private StalenessChecker() {}

  private static Duration bound(Operation read, Operation write) {
    if (read.key().startsWith(Fixture.READ_ONE)) {
      return Fixture.MAX_AGE.plus(MAX_PRIMARY_STALENESS);
    }
    return write.process().equals(read.process()) ? Duration.ZERO : Fixture.MAX_AGE;
  }

  static Result check(History history) {
    Set<Version> written = new HashSet<>();
    Map<String, Long> latest = new HashMap<>();
    // A write with an unknown outcome can be applied at any time, so it is never known to be stale.
    Map<Version, Operation> successors = new HashMap<>();
    for (Operation put :
        history.all(Action.CACHE_PUT).stream()
            .sorted(Comparator.comparingLong(Operation::invoked))
            .toList()) {
      if (put.outcome() != Outcome.FAILED) {
        written.add(new Version(put.key(), put.value()));
      }
      if (put.succeeded()) {
        successors.put(new Version(put.key(), latest.getOrDefault(put.key(), 0L)), put);
        latest.put(put.key(), put.value());
      }
    }
    List<Operation> reads = history.successful(Action.CACHE_GET);
    List<String> violations = new ArrayList<>();
    long maxNanos = 0;
    for (Operation read : reads) {
      var version = new Version(read.key(), read.result());
      Operation successor = successors.get(version);
      if (successor != null) {
        long staleNanos = read.invoked() - successor.completed();
        maxNanos = Math.max(maxNanos, staleNanos);
        Duration bound = bound(read, successor);
        if (staleNanos > bound.toNanos()) {
          violations.add(
              "%s read %s=%s, which %s had overwritten %s ms earlier; the bound is %s ms"
                  .formatted(
                      read.process(),
                      read.key(),
                      read.result(),
                      successor.process(),
                      Duration.ofNanos(staleNanos).toMillis(),
                      bound.toMillis()));
        }
      } else if (read.result() != 0 && !written.contains(version)) {
        violations.add(
            "%s read %s=%s, which was never written, or whose write was reported as failed"
                .formatted(read.process(), read.key(), read.result()));
      }
    }
    return Result.of(violations)
        .counting(successors.size(), "writes", MIN_WRITES)
        .counting(reads.size(), "reads", MIN_READS)
        .counting(
            history.all(Action.NEAR_HITS).stream().mapToLong(Operation::value).sum(),
            "near hits",
            MIN_READS)
        .counting(Duration.ofNanos(maxNanos).toMillis(), "ms of staleness at most", 0);
  }
}
