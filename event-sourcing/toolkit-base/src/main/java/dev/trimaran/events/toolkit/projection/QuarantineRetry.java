package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.worker.CallMonitor;
import dev.trimaran.events.toolkit.worker.core.Coverage;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Releases a stream from quarantine. A projection quarantines (suspends) a stream when one of its
 * events fails. That event and all later events of the stream are left unapplied, while the
 * projection's checkpoint moves on. This class applies the waiting events in order, up to that
 * checkpoint. Nothing else writes the stream's partition while the retry runs.
 */
final class QuarantineRetry {

  static final String ORDER_NOTE =
      "A retried stream is applied after later events of other streams, so rebuild the projection if"
          + " streams share rows.";

  private final ProjectionContext context;
  private final TableGenerations generations;
  private final Projection projection;
  private final String stream;
  private final CallMonitor monitor;

  QuarantineRetry(
      ProjectionContext context,
      TableGenerations generations,
      Projection projection,
      String stream,
      CallMonitor monitor) {
    this.context = context;
    this.generations = generations;
    this.projection = projection;
    this.stream = stream;
    this.monitor = monitor;
  }

  /**
   * Runs the retry.
   *
   * @param skip whether to skip the failed event
   * @throws ProjectionException if an event fails; that event and all later events stay in
   *     quarantine
   */
  void run(boolean skip) throws SQLException {
    Ownership owner = generations.acquireByForce(projection, "retry-" + UUID.randomUUID());
    try {
      run(owner, skip);
    } finally {
      generations.releaseIfOwned(owner);
    }
  }

  /** Runs the retry as the projection's owner. */
  void run(Ownership owner, boolean skip) throws SQLException {
    projection
        .sql()
        .requireConversions(projection.name(), context.events(), generations.checkpoints(owner));
    Quarantined firstWaiting = context.database().read(db -> find(db, owner));
    if (skip && firstWaiting.error().equals(Quarantine.NOT_ATTEMPTED)) {
      throw new ProjectionException(
          String.format(
              Locale.ROOT,
              "event %d of %s has not failed and is waiting only because a retry was interrupted:"
                  + " retry the stream instead of skipping the event",
              firstWaiting.revision(),
              stream));
    }
    if (skip) {
      context
          .database()
          .transaction(db -> {
            // Another owner may have executed the same request, so that a later event is the first.
            context.registry().renew(db, owner);
            Quarantine.skip(db, owner, new Quarantine.Skipped(stream, firstWaiting.revision()));
            return true;
          });
    }
    var task = new ProjectionTask(context, projection, owner);
    Partition partition = Partition.of(stream, generations.positions(owner).size());
    try (var writer = new ReadModelWriter(task, partition, new InterruptibleWaits(), () -> true)) {
      replay(writer, owner, firstWaiting);
    }
    ProjectionReporter.LOG.log(
        Level.WARNING,
        "projection %s has retried stream %s. %s".formatted(projection.name(), stream, ORDER_NOTE));
  }

  private Quarantined find(Connection db, Ownership owner) throws SQLException {
    return Quarantine.list(db, owner.projection(), owner.generation()).stream()
        .filter(each -> each.stream().equals(stream))
        .findFirst()
        .orElseThrow(() ->
            new ProjectionException(
                "stream %s is not in quarantine for projection %s"
                    .formatted(stream, projection.name())));
  }

  /**
   * Applies the waiting events, one per transaction. Each transaction also records where to resume,
   * so the replay can be interrupted at any point. The writer's entry for the stream follows the
   * stored entry.
   */
  void replay(ReadModelWriter writer, Ownership owner, Quarantined firstWaiting)
      throws SQLException {
    Coverage coverage = writer.coverage();
    List<String> own = projection.types(context.events());
    List<String> all =
        Stream.of(own, coverage.types(), coverage.missed().keySet())
            .flatMap(Collection::stream)
            .distinct()
            .toList();
    var waiting =
        new WaitingEvents(
            context,
            new EventQuery(List.of(new EventQuery.Item(all, List.of()))),
            firstWaiting,
            coverage.position());
    Instant renewal = context.registry().nextRenewal();
    while (!waiting.isDone()) {
      List<RecordedEvent> events = waiting.next();
      monitor.held().add(events, monitor.nowMs());
      // Renew here too, because many pages in a row may be empty.
      renewal = renewIfDue(owner, renewal);
      for (RecordedEvent event : events) {
        renewal = renewIfDue(owner, renewal);
        if (coverage.isPending(event.type(), event.position())) {
          continue; // It is delivered with the other missed events of its type.
        }
        if (!own.contains(event.type())) {
          throw new ProjectionException(
              "stream "
                  + stream
                  + " has a waiting event of type "
                  + event.type()
                  + ", which only another definition handles: retry with that one, or rebuild");
        }
        replayOne(writer, owner, event);
      }
    }
    Exception removalFailure =
        attemptAtCheckpoint(writer, List.of(), db -> Quarantine.remove(db, owner, firstWaiting));
    if (removalFailure != null) {
      throw new ProjectionException(
          "all events of %s were handled, but the stream could not be removed from quarantine: retry it"
              .formatted(stream),
          removalFailure);
    }
    writer.resumeStream(stream);
  }

  /** Renews the lease if a renewal is due, and returns the time of the next renewal. */
  private Instant renewIfDue(Ownership owner, Instant due) throws SQLException {
    if (!context.registry().isDue(due)) {
      return due;
    }
    Instant next = context.registry().nextRenewal();
    generations.renew(owner);
    return next;
  }

  private void replayOne(ReadModelWriter writer, Ownership owner, RecordedEvent event)
      throws SQLException {
    long next = event.position() + 1;
    var nextEntry = new Quarantined(stream, event.revision() + 1, next, Quarantine.NOT_ATTEMPTED);
    writer.moveQuarantine(nextEntry);
    Exception failure =
        attemptAtCheckpoint(writer, List.of(event), db -> Quarantine.update(db, owner, nextEntry));
    if (failure != null) {
      String text = Quarantine.describe(event, failure);
      var failedEntry = Quarantine.entry(event, failure, monitor.personalData());
      writer.moveQuarantine(failedEntry);
      Exception updateFailure =
          attemptAtCheckpoint(writer, List.of(), db -> Quarantine.update(db, owner, failedEntry));
      if (updateFailure != null) {
        failure.addSuppressed(updateFailure);
      }
      throw new ProjectionException("stream " + stream + " stays in quarantine: " + text, failure);
    }
  }

  private @Nullable Exception attemptAtCheckpoint(
      ReadModelWriter writer, List<RecordedEvent> events, ReadModelWriter.TransactionStep step)
      throws SQLException {
    return writer.attempt(events, writer.coverage().readFrom(), step, monitor);
  }
}
