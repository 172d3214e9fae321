package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.worker.CallMonitor;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Executes an operator's retries and skips as the projection's owner, while no partition is
 * running.
 */
final class RequestedRetries implements AutoCloseable {
  private final ProjectionTask task;
  private final InterruptibleWaits waits;
  private final CallMonitor monitor;
  private final Writers writers;

  RequestedRetries(ProjectionTask task, InterruptibleWaits waits, CallMonitor monitor)
      throws SQLException {
    this.task = task;
    this.waits = waits;
    this.monitor = monitor;
    List<CheckpointDetails.Row> rows =
        task.context().database().read(db -> CheckpointDetails.read(db, task.owner()));
    if (rows.isEmpty()) {
      throw new FencedException(task.owner());
    }
    task.projection().sql().requireConversions(name(), task.context().events(), rows);
    this.writers = Writers.open(task, rows.size(), waits);
  }

  private String name() {
    return task.projection().name();
  }

  private QuarantineRetry.Target target(String stream, boolean skip) {
    return new QuarantineRetry.Target(stream, writers.of(stream), skip);
  }

  /** Returns the streams that are in quarantine, oldest first. */
  List<Quarantined> quarantined() {
    return writers.all().stream()
        .flatMap(writer -> writer.quarantined().stream())
        .sorted(Comparator.comparingLong(Quarantined::position))
        .toList();
  }

  /** Returns whether a partition has stopped at an event, which only a worker can pass. */
  boolean hasStop() {
    return writers.all().stream().anyMatch(writer -> writer.stop() != null);
  }

  /** Retries one stream, and throws if it stays in quarantine. */
  void retry(String stream, boolean skip) throws SQLException, InterruptedException {
    if (writers.of(stream).quarantined(stream) == null) {
      throw new ProjectionException(
          "stream %s is not in quarantine for projection %s, and has not stopped it"
              .formatted(stream, name()));
    }
    List<@Nullable RuntimeException> results = new ArrayList<>();
    new QuarantineRetry(task, waits, monitor, (target, failure) -> results.add(failure))
        .run(List.of(target(stream, skip)));
    RuntimeException failure = results.getFirst();
    if (failure != null) {
      throw failure;
    }
  }

  void retryAll() throws SQLException, InterruptedException {
    new QuarantineRetry(task, waits, monitor, (target, failure) -> report(failure))
        .run(quarantined().stream().map(entry -> target(entry.stream(), false)).toList());
  }

  /** Executes stored requests, and removes each request as soon as its stream is finished. */
  void execute(List<Notes.Request> requests) throws SQLException, InterruptedException {
    Map<String, Notes.Request> due = new LinkedHashMap<>();
    List<Notes.Request> later = new ArrayList<>();
    for (Notes.Request request : requests) {
      Quarantined entry = writers.of(request.stream()).quarantined(request.stream());
      if (due.containsKey(request.stream())) {
        later.add(request);
      } else if (entry != null && entry.position() == request.position()) {
        due.put(request.stream(), request);
      } else {
        remove(request);
      }
    }
    QuarantineRetry.Outcome outcome =
        (target, failure) -> {
          // An operator who sees the failure must be able to store a new request.
          remove(Objects.requireNonNull(due.get(target.stream())));
          report(failure);
        };
    new QuarantineRetry(task, waits, monitor, outcome)
        .run(due.values().stream().map(each -> target(each.stream(), each.skip())).toList());
    if (!later.isEmpty()) {
      execute(later);
    }
  }

  private void remove(Notes.Request request) throws SQLException {
    writers.of(request.stream()).execute(db -> Notes.remove(db, name(), request), monitor);
  }

  private void report(@Nullable RuntimeException failure) {
    if (failure != null) {
      task.context().reporter().retryFailed(name(), "a requested", failure);
    }
  }

  @Override
  public void close() throws SQLException {
    writers.close();
  }
}
