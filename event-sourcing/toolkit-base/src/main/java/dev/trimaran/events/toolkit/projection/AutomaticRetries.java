package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.worker.CallMonitor;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Tries once each stream that another instance has quarantined because it could not read an event.
 * One object serves all tenures of an instance, because each operator's request starts a new
 * tenure.
 */
final class AutomaticRetries {
  private final TableGenerations generations;
  private final InterruptibleWaits waits;

  /** For each quarantined stream, the position of an event that has failed on this instance. */
  private final Map<String, Long> failed = new ConcurrentHashMap<>();

  AutomaticRetries(TableGenerations generations, InterruptibleWaits waits) {
    this.generations = generations;
    this.waits = waits;
  }

  void markFailed(Quarantined entry) {
    failed.put(entry.stream(), entry.position());
  }

  /** Discards the failures of streams that have left the quarantine. */
  void retain(Collection<Quarantined> quarantined) {
    failed
        .keySet()
        .retainAll(quarantined.stream().map(Quarantined::stream).collect(Collectors.toSet()));
  }

  /** Retries the streams of a partition. After an exception, the writer must be discarded. */
  void run(ProjectionTask task, ReadModelWriter writer, CallMonitor monitor)
      throws SQLException, InterruptedException {
    List<Quarantined> due =
        writer.quarantined().stream()
            .filter(entry ->
                !Objects.equals(failed.get(entry.stream()), entry.position())
                    && UnreadableEvents.mayBeRetried(entry))
            .toList();
    int before = writer.quarantined().size();
    for (Quarantined entry : due) {
      waits.sleep(Duration.ZERO); // Throws if the projection was closed.
      retry(task, writer, entry, monitor);
      monitor.pause();
    }
    int released = before - writer.quarantined().size();
    if (released > 0) {
      ProjectionReporter.LOG.log(
          Level.WARNING,
          """
          projection %s has retried %s stream(s) that an unreadable event or an interrupted retry had \
          left in quarantine. %s\
          """
              .formatted(task.projection().name(), released, QuarantineRetry.ORDER_NOTE));
    }
  }

  private void retry(
      ProjectionTask task, ReadModelWriter writer, Quarantined entry, CallMonitor monitor)
      throws SQLException {
    try {
      new QuarantineRetry(task.context(), generations, task.projection(), entry.stream(), monitor)
          .replay(writer, task.owner(), entry);
    } catch (ProjectionException | EventLogException e) {
      if (e instanceof EventLogException log && log.kind() == EventLogException.Kind.UNAVAILABLE) {
        throw e;
      }
      markFailed(Objects.requireNonNull(writer.quarantined(entry.stream())));
      ProjectionReporter.LOG.log(
          Level.ERROR,
          "projection %s cannot complete an automatic retry: %s"
              .formatted(task.projection().name(), e.getMessage()));
      task.context().reporter().failed(task.projection().name(), e);
    }
  }
}
