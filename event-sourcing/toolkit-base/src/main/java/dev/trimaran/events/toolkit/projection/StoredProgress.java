package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.status.Lag;
import dev.trimaran.events.toolkit.worker.LagMeter;
import dev.trimaran.events.toolkit.worker.WorkerClock;
import dev.trimaran.events.toolkit.worker.core.Coverage;
import dev.trimaran.events.toolkit.worker.core.Remaining;
import dev.trimaran.events.toolkit.worker.core.Settings;
import dev.trimaran.events.toolkit.worker.history.History;
import dev.trimaran.events.toolkit.worker.history.HistoryReader;
import dev.trimaran.events.toolkit.worker.history.LostHistoryException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The checkpoints of a projection's current generation, from which any process can measure the lag.
 *
 * @param quarantinedFrom see {@link Quarantine#oldest}
 */
record StoredProgress(List<CheckpointDetails.Row> rows, long quarantinedFrom) {

  static StoredProgress read(Connection db, @Nullable Ownership current) throws SQLException {
    return current == null
        ? new StoredProgress(List.of(), Settings.NEVER)
        : new StoredProgress(CheckpointDetails.read(db, current), Quarantine.oldest(db, current));
  }

  long position() {
    return rows.stream().mapToLong(CheckpointDetails.Row::position).min().orElse(0);
  }

  List<String> missedTypes() {
    return rows.stream()
        .flatMap(row -> row.coverage(List.of()).missed().keySet().stream())
        .distinct()
        .sorted()
        .toList();
  }

  /**
   * Measures the lag of the slowest partition. The caller must not hold a connection, because the
   * log may use the same pool.
   *
   * @param assumedTypes the types to count if the checkpoint does not record any
   * @return an empty value if the types are unknown, or the log contradicts the checkpoint
   */
  Optional<Lag> lag(EventLog log, WorkerClock clock, List<String> assumedTypes) {
    CheckpointDetails.Row slowest =
        rows.stream()
            .min(Comparator.comparingLong(row -> row.coverage(assumedTypes).readFrom()))
            .orElse(new CheckpointDetails.Row(0, null));
    Coverage coverage = slowest.coverage(assumedTypes);
    if (coverage.types().isEmpty()) {
      return Optional.empty();
    }
    try {
      verify(log, coverage, slowest.history());
    } catch (LostHistoryException e) {
      return Optional.empty();
    }
    return Optional.of(
        LagMeter.measure(
            log, clock, Remaining.of(coverage, List.of(), null).withBacklogFrom(quarantinedFrom)));
  }

  /** Throws a {@link LostHistoryException} if a checkpoint does not belong to the log. */
  static void verify(EventLog log, Coverage coverage, @Nullable History history) {
    var query = new EventQuery(List.of(new EventQuery.Item(coverage.types(), List.of())));
    new HistoryReader(log, Read.matching(query), null)
        .verify(history == null ? History.reaching(coverage.position()) : history);
  }
}
