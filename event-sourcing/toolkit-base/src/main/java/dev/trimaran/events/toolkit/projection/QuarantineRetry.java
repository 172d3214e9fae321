package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.worker.CallMonitor;
import dev.trimaran.events.toolkit.worker.core.Coverage;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Releases streams from quarantine. A projection quarantines (suspends) a stream when one of its
 * events fails. That event and all later events of the stream are left unapplied, while the
 * projection's checkpoint moves on. This class applies the waiting events in order, up to that
 * checkpoint. Nothing else writes the streams' partitions while the retry runs.
 *
 * <p>Each event has its own transaction, which also records where to resume, so a retry can be
 * interrupted at any point. The writer's entry for a stream follows the stored entry.
 */
final class QuarantineRetry {

  /** Receives the result for each stream. */
  interface Outcome {
    /** Called with null if the stream has left the quarantine. */
    void accept(Target target, @Nullable RuntimeException failure) throws SQLException;
  }

  /** A quarantined stream, the writer of its partition, and whether to skip its failed event. */
  record Target(String stream, ReadModelWriter writer, boolean skip) {
    Quarantined entry() {
      return Objects.requireNonNull(writer.quarantined(stream));
    }

    /** The worker delivers the event of a stop, and removes the entry. */
    private boolean isStop() {
      return entry().equals(writer.stop());
    }

    private long until() {
      return writer.coverage().position();
    }
  }

  private final ProjectionTask task;
  private final ProjectionContext context;
  private final InterruptibleWaits waits;
  private final CallMonitor monitor;
  private final Outcome outcome;
  private final List<String> ownTypes;

  /** The streams with deleted or truncated events, which share one pass over the log. */
  private final Map<String, Target> hidden = new LinkedHashMap<>();

  private Map<String, Long> keys = Map.of();
  private Instant renewal = Instant.MAX;

  QuarantineRetry(
      ProjectionTask task, InterruptibleWaits waits, CallMonitor monitor, Outcome outcome) {
    this.task = task;
    this.context = task.context();
    this.waits = waits;
    this.monitor = monitor;
    this.outcome = outcome;
    this.ownTypes = task.projection().types(context.events());
  }

  /** Retries each stream once, oldest first. After an exception, the writers must be discarded. */
  void run(List<Target> targets) throws SQLException, InterruptedException {
    if (targets.isEmpty()) {
      return;
    }
    renewal = context.registry().nextRenewal();
    keys = context.database().read(db -> Quarantine.keys(db, task.owner()));
    for (Target target :
        targets.stream()
            .sorted(Comparator.comparingLong(each -> each.entry().position()))
            .toList()) {
      RuntimeException failure = failureOf(() -> replayStream(target));
      if (!hidden.containsKey(target.stream())) {
        finish(target, failure);
      }
    }
    RuntimeException failure = hidden.isEmpty() ? null : failureOf(this::replayHidden);
    for (Target target : hidden.values()) {
      finish(target, failure);
    }
  }

  private interface Work {
    void run() throws SQLException, InterruptedException;
  }

  /**
   * Returns a failure that keeps a stream in quarantine. An outage ends the whole retry instead.
   */
  private static @Nullable RuntimeException failureOf(Work work)
      throws SQLException, InterruptedException {
    try {
      work.run();
      return null;
    } catch (ProjectionException | EventLogException e) {
      if (e instanceof EventLogException log && log.kind() == EventLogException.Kind.UNAVAILABLE) {
        throw e;
      }
      return e;
    }
  }

  private void replayStream(Target target) throws SQLException, InterruptedException {
    if (target.skip()) {
      skip(target);
    }
    if (target.isStop()) {
      return;
    }
    Set<String> types = knownTypes(target.writer()).collect(Collectors.toSet());
    var waiting = new WaitingEvents(context, target.entry(), target.until());
    while (!waiting.isDone()) {
      List<RecordedEvent> events =
          waiting.next().stream().filter(event -> types.contains(event.type())).toList();
      accept(events);
      for (RecordedEvent event : events) {
        replay(target, event);
      }
    }
    if (waiting.areHidden()) {
      hidden.put(target.stream(), target);
    }
  }

  /** Returns the types that this definition or another definition follows. */
  private Stream<String> knownTypes(ReadModelWriter writer) {
    Coverage coverage = writer.coverage();
    return Stream.of(ownTypes, coverage.types(), coverage.missed().keySet())
        .flatMap(Collection::stream);
  }

  private void replayHidden() throws SQLException, InterruptedException {
    Collection<Target> targets = hidden.values();
    List<String> types =
        targets.stream()
            .map(Target::writer)
            .distinct()
            .flatMap(this::knownTypes)
            .distinct()
            .toList();
    Read read =
        Read.matching(new EventQuery(List.of(new EventQuery.Item(types, List.of()))))
            .atMost(context.options().batch())
            .upToDate();
    long from = targets.stream().mapToLong(each -> each.entry().position()).min().orElseThrow();
    long until = targets.stream().mapToLong(Target::until).max().orElseThrow();
    while (from < until && !hidden.isEmpty()) {
      Page page = context.log().read(read.from(from));
      accept(page.events());
      for (RecordedEvent event : page.events()) {
        Target target = hidden.get(event.stream());
        if (target != null && event.position() >= target.entry().position()) {
          RuntimeException failure = failureOf(() -> replay(target, event));
          if (failure != null) {
            hidden.remove(target.stream());
            finish(target, failure);
          }
        }
      }
      from = page.end() ? until : page.next();
    }
  }

  private void accept(List<RecordedEvent> page) throws SQLException, InterruptedException {
    monitor.held().add(page, monitor.nowMs());
    // Many pages in a row may be empty.
    keepRunning();
  }

  private void keepRunning() throws SQLException, InterruptedException {
    waits.sleep(Duration.ZERO); // Throws if the projection was closed.
    if (context.registry().isDue(renewal)) {
      renewal = context.registry().nextRenewal();
      context
          .database()
          .transaction(db -> {
            context.registry().renew(db, task.owner());
            return true;
          });
    }
  }

  private void skip(Target target) throws SQLException {
    Quarantined first = target.entry();
    if (first.error().equals(Quarantine.NOT_ATTEMPTED)) {
      throw new ProjectionException(
          String.format(
              Locale.ROOT,
              "event %d of %s has not failed and is waiting only because a retry was interrupted:"
                  + " retry the stream instead of skipping the event",
              first.revision(),
              first.stream()));
    }
    var event = new Quarantine.Skipped(first.stream(), first.revision());
    // The transaction is fenced, because another owner may have executed the same request.
    target.writer().execute(db -> Quarantine.skip(db, task.owner(), event), monitor);
    target.writer().omit(event);
  }

  private void replay(Target target, RecordedEvent event)
      throws SQLException, InterruptedException {
    keepRunning();
    ReadModelWriter writer = target.writer();
    String stream = target.stream();
    if (writer.coverage().isPending(event.type(), event.position())) {
      return; // The worker delivers this event, as a new or a missed event.
    }
    if (!ownTypes.contains(event.type())) {
      throw new ProjectionException(
          "stream "
              + stream
              + " has a waiting event of type "
              + event.type()
              + ", which only another definition handles: retry with that one, or rebuild");
    }
    long key = key(target);
    var next =
        new Quarantined(
            stream, event.revision() + 1, event.position() + 1, Quarantine.NOT_ATTEMPTED);
    ReadModelWriter.TransactionStep step =
        db -> {
          Quarantine.update(db, task.owner(), key, next);
          if (!writer.hasIndependentStreams()) {
            Notes.markLate(db, task.owner());
          }
        };
    Exception failure = writer.replay(event, next, step, monitor);
    if (failure != null) {
      var failed = Quarantine.entry(event, failure, monitor.personalData());
      writer.execute(db -> Quarantine.update(db, task.owner(), key, failed), monitor);
      writer.moveQuarantine(failed);
      throw new ProjectionException(
          "stream " + stream + " stays in quarantine: " + Quarantine.describe(event, failure),
          failure);
    }
  }

  private long key(Target target) throws FencedException {
    Long key = keys.get(target.stream());
    if (key == null) {
      throw new FencedException(task.owner()); // Only another owner can have removed the row.
    }
    return key;
  }

  private void finish(Target target, @Nullable RuntimeException failure)
      throws SQLException, InterruptedException {
    if (failure == null && !target.isStop()) {
      keepRunning();
      target.writer().execute(db -> Quarantine.remove(db, task.owner(), key(target)), monitor);
      target.writer().resumeStream(target.stream());
    }
    outcome.accept(target, failure);
  }
}
