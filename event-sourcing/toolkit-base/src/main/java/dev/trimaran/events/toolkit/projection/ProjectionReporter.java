package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.status.HungCall;
import dev.trimaran.events.toolkit.status.Lag;
import dev.trimaran.events.toolkit.worker.WorkScopes;
import dev.trimaran.events.toolkit.worker.core.Item;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Logs projection failures, and notifies listeners of failures and progress. */
final class ProjectionReporter {

  static final System.Logger LOG = System.getLogger(Projector.class.getName());

  private final BiConsumer<String, Quarantined> onQuarantine;
  private final List<ProjectionListener> listeners;

  private ProjectionReporter(
      BiConsumer<String, Quarantined> onQuarantine, List<ProjectionListener> listeners) {
    this.onQuarantine = onQuarantine;
    this.listeners = listeners;
  }

  /** Creates a reporter without listeners. */
  ProjectionReporter() {
    this((_, quarantined) -> {}, List.of());
  }

  ProjectionReporter with(BiConsumer<String, Quarantined> other) {
    return new ProjectionReporter(other, listeners);
  }

  ProjectionReporter withoutListeners() {
    return new ProjectionReporter(onQuarantine, List.of());
  }

  ProjectionReporter plusListener(ProjectionListener other) {
    return new ProjectionReporter(
        onQuarantine, Stream.concat(listeners.stream(), Stream.of(other)).distinct().toList());
  }

  /** Begins the listeners' scopes for a batch. A batch that only moves the checkpoint has none. */
  WorkScopes applying(String projection, List<Item> batch) {
    return new WorkScopes(
        batch.isEmpty() ? List.of() : listeners,
        (ProjectionListener listener) ->
            listener.applying(projection, batch.getFirst().position()));
  }

  boolean hasListeners() {
    return !listeners.isEmpty();
  }

  void progressed(String projection, int events, Lag lag, int quarantined) {
    notifyListeners(listener -> listener.lagMeasured(projection, lag));
    notifyListeners(listener -> listener.progressed(projection, events, lag.inputs(), quarantined));
  }

  /** Reports that a projection has stopped at an event, or has quarantined its stream. */
  void eventFailed(String projection, Quarantined stream, String message, Throwable reason) {
    call(() -> LOG.log(System.Logger.Level.ERROR, message, reason));
    call(() -> onQuarantine.accept(projection, stream));
    failed(projection, reason);
  }

  /**
   * Reports that a live projection has skipped an event because the handler failed. Live
   * projections never retry an event.
   */
  void skipped(String projection, RecordedEvent event, Throwable reason) {
    String message = "projection " + projection + " skipped ";
    call(() ->
        LOG.log(System.Logger.Level.ERROR, message + Quarantine.describe(event, reason), reason));
    failed(projection, reason);
  }

  /**
   * Warns that a projection's schema creates a table or trigger whose name is not written in
   * braces, as in {@code {balances}}. A rebuild renames only the names in braces, so it cannot
   * create a separate copy of such an object.
   */
  void warnSharedObject(String projection, String name) {
    LOG.log(
        System.Logger.Level.WARNING,
        "projection %s creates %s without braces, so it cannot be rebuilt or reset: write {%s}"
            .formatted(projection, name, name));
  }

  /** Logs a receiver's failure, as a warning for every tenth attempt. */
  static void undelivered(Effect effect, Throwable reason) {
    var level =
        effect.attempt() % 10 == 1 ? System.Logger.Level.WARNING : System.Logger.Level.DEBUG;
    call(() ->
        LOG.log(
            level,
            "the delivery of effect %s failed (attempt %s) and will be retried"
                .formatted(effect.key(), effect.attempt()),
            reason));
  }

  /** Reports that a stream stays in quarantine after "an automatic" or "a requested" retry. */
  void retryFailed(String projection, String kind, RuntimeException reason) {
    LOG.log(
        System.Logger.Level.ERROR,
        "projection %s cannot complete %s retry: %s"
            .formatted(projection, kind, reason.getMessage()));
    failed(projection, reason);
  }

  void failed(String projection, Throwable reason) {
    notifyListeners(listener -> listener.failed(projection, reason));
  }

  void hanging(String projection, List<HungCall> calls) {
    notifyListeners(listener -> listener.hanging(projection, calls));
  }

  void ended(String projection) {
    notifyListeners(listener -> listener.ended(projection));
  }

  private void notifyListeners(Consumer<ProjectionListener> call) {
    listeners.forEach(listener -> call(() -> call.accept(listener)));
  }

  private static void call(Runnable listener) {
    try {
      listener.run();
    } catch (RuntimeException | Error e) {
      LOG.log(System.Logger.Level.WARNING, "a projection listener threw an exception", e);
    }
  }
}
