package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.worker.CallMonitor;
import java.sql.SQLException;
import java.util.ArrayList;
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
  private final InterruptibleWaits waits;

  /** For each quarantined stream, the position of an event that has failed on this instance. */
  private final Map<String, Long> failed = new ConcurrentHashMap<>();

  AutomaticRetries(InterruptibleWaits waits) {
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

  /** Retries the streams of some partitions. After an exception, the writers must be discarded. */
  void run(ProjectionTask task, Collection<ReadModelWriter> writers, CallMonitor monitor)
      throws SQLException, InterruptedException {
    List<QuarantineRetry.Target> due = new ArrayList<>();
    for (ReadModelWriter writer : writers) {
      for (Quarantined entry : writer.quarantined()) {
        if (!Objects.equals(failed.get(entry.stream()), entry.position())
            && !entry.equals(writer.stop())
            && UnreadableEvents.mayBeRetried(entry)) {
          due.add(new QuarantineRetry.Target(entry.stream(), writer, false));
        }
      }
    }
    QuarantineRetry.Outcome outcome =
        (target, failure) -> {
          if (failure != null) {
            markFailed(target.entry());
            task.context()
                .reporter()
                .retryFailed(task.projection().name(), "an automatic", failure);
          }
        };
    new QuarantineRetry(task, waits, monitor, outcome).run(due);
  }
}
