package dev.trimaran.events.toolkit.worker;

import dev.trimaran.events.toolkit.status.HungCall;
import dev.trimaran.events.toolkit.status.WorkerException;
import dev.trimaran.events.toolkit.worker.core.Activity;
import dev.trimaran.events.toolkit.worker.core.Notice;
import dev.trimaran.events.toolkit.worker.core.Obstacle;
import dev.trimaran.events.toolkit.worker.core.Settings;
import dev.trimaran.events.toolkit.worker.core.StoredBacklog;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Logs a worker's notices, and passes them on to its listeners. */
final class Reports {

  /** An outage fails all parallel calls at about the same time, and one warning describes it. */
  private static final long PARALLEL_WARNING_INTERVAL_MS = 5_000;

  private final Adapter adapter;
  private final WorkerClock clock;

  // Notices are delivered one at a time, and only their delivery uses these fields.
  private Set<Activity> loggedHung = Set.of();
  private long nextWarningMs = Long.MIN_VALUE;

  Reports(Adapter adapter, WorkerClock clock) {
    this.adapter = adapter;
    this.clock = clock;
  }

  /** Code whose failure must not affect the worker. */
  interface Action {
    void run() throws Exception;
  }

  void guard(Action action) {
    try {
      action.run();
    } catch (Exception | Error e) {
      log(Level.WARNING, "cannot complete a report or a cleanup: " + FailureText.of(e, 500), null);
    }
  }

  void deliver(Notice notice) {
    guard(() -> log(notice));
    guard(() -> adapter.report(notice));
  }

  private void log(Notice notice) {
    switch (notice) {
      case Notice.Failed failed -> logFailure(failed);
      case Notice.Stopped(Throwable cause) -> log(Level.ERROR, "has stopped", cause);
      case Notice.KeyStuck stuck -> logStuck(stuck);
      case Notice.FromCall _ -> {}
      case Notice.Hanging(var calls) -> {
        List<Activity> added = calls.stream().filter(call -> !loggedHung.contains(call)).toList();
        loggedHung = Set.copyOf(calls);
        describe(added).forEach(call -> log(Level.WARNING, "hangs: " + call, null));
        adapter.reportHanging(describe(calls));
      }
      case Notice.Paused() ->
          log(
              Level.ERROR,
              "is paused, because "
                  + Settings.MAX_STUCK
                  + " streams or processes are stuck: fix the cause and retry them, or skip their"
                  + " failed inputs",
              null);
      case Notice.PassingOver(var types) ->
          log(
              Level.WARNING,
              "does not follow "
                  + types
                  + ", but another definition with its name does."
                  + " Those events wait until an instance with that definition is active",
              null);
      case Notice.Interrupted() ->
          log(
              Level.WARNING,
              "has interrupted a call that delayed its stop; the call will be repeated",
              null);
      case Notice.Ended() -> log(Level.DEBUG, "is not active on this instance", null);
      case Notice.Progressed _ -> {}
    }
  }

  private void logFailure(Notice.Failed failed) {
    boolean warns = failed.count() % 100 == 1 && clock.nowMs() >= nextWarningMs;
    if (warns && adapter.settings().concurrency() > 1) {
      nextWarningMs = clock.nowMs() + PARALLEL_WARNING_INTERVAL_MS;
    }
    log(warns ? Level.WARNING : Level.DEBUG, "failed and will be retried", failed.cause());
  }

  private void logStuck(Notice.KeyStuck stuck) {
    StoredBacklog backlog = stuck.backlog();
    Level level = Level.ERROR;
    if (stuck.isRetried()) {
      level = stuck.attempt() == 1 ? Level.WARNING : Level.DEBUG;
    } else if (backlog.obstacle().equals(new Obstacle.UnreadableEvent(Settings.NEVER))) {
      level = Level.WARNING;
    }
    log(
        level,
        "failed at position %s (attempt %s), so %s is stuck %s%s"
            .formatted(
                backlog.position(),
                stuck.attempt(),
                backlog.key(),
                stuck.isRetried() ? "and will be retried" : "until you retry it or skip the input",
                FailureText.consequence(backlog)),
        stuck.cause());
  }

  private void log(Level level, String text, @Nullable Throwable cause) {
    adapter.logger().log(level, adapter.label() + " " + text, cause);
  }

  List<HungCall> describe(List<Activity> calls) {
    return calls.stream()
        .map(call ->
            new HungCall(
                call.key(),
                call.position(),
                clock.wall().instant().minusMillis(clock.nowMs() - call.sinceMs())))
        .toList();
  }

  Optional<Throwable> hangFailure(List<Activity> calls) {
    return describe(calls).stream()
        .findFirst()
        .map(call ->
            new WorkerException(
                adapter.label()
                    + " hangs: "
                    + call
                    + "; check what it waits for, or set a call timeout"));
  }
}
