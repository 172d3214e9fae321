package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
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

  private static final int MAX_EXAMINED = Read.MAX_EVENTS;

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
   * Measures the lag. The caller must not hold a connection, because the log may use the same pool.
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
    return Optional.of(measure(log, clock, coverage));
  }

  /**
   * A partition without events rarely commits its checkpoint. The events between the checkpoints
   * therefore count only if their own partition has not passed them.
   */
  private Lag measure(EventLog log, WorkerClock clock, Coverage slowest) {
    List<Coverage> parts = rows.stream().map(row -> row.coverage(slowest.types())).toList();
    long furthest = parts.stream().mapToLong(Coverage::readFrom).max().orElse(0);
    long from = slowest.readFrom();
    long firstWaiting = Long.MAX_VALUE;
    int appliedLater = 0;
    int budget = MAX_EXAMINED;
    while (from < furthest && budget > 0) {
      Page page =
          log.read(request(slowest).from(from).atMost((int) Math.min(budget, furthest - from)));
      for (RecordedEvent event : page.events()) {
        Coverage own = parts.get(Partition.of(event.stream(), parts.size()).number());
        if (own.isPending(event.type(), event.position())) {
          firstWaiting = Math.min(firstWaiting, event.position());
        } else if (event.position() > firstWaiting
            && slowest.isPending(event.type(), event.position())) {
          appliedLater++;
        }
      }
      budget -= Math.max(1, page.events().size());
      from = page.end() ? furthest : page.next();
    }
    Coverage reached = slowest.advance(Math.min(firstWaiting, from));
    Lag lag =
        LagMeter.measure(
            log, clock, Remaining.of(reached, List.of(), null).withBacklogFrom(quarantinedFrom));
    return new Lag(
        Math.max(0, lag.events() - appliedLater), 0, lag.age(), lag.estimated() || from < furthest);
  }

  private static Read request(Coverage coverage) {
    return Read.matching(new EventQuery(List.of(new EventQuery.Item(coverage.types(), List.of()))));
  }

  /** Throws a {@link LostHistoryException} if a checkpoint does not belong to the log. */
  static void verify(EventLog log, Coverage coverage, @Nullable History history) {
    new HistoryReader(log, request(coverage), null)
        .verify(history == null ? History.reaching(coverage.position()) : history);
  }
}
