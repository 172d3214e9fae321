package dev.trimaran.events.toolkit.worker.core;

import dev.trimaran.base.Checks;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Runs one task at a time, and pauses after a failure. */
final class Lane {
  private static final long FIRST_PAUSE_MS = 20;

  private final Step step;
  private final OpenCalls calls;
  private final BiConsumer<Task, Result> owner;

  /** The running task's ID, or 0. */
  private long id;

  /** The task that is running, or that has failed and must be repeated. */
  private @Nullable Task task;

  private long startedMs;
  private boolean isPaused;
  private long resumeMs;
  private int failures;
  private @Nullable Throwable failure;

  /** Creates a lane whose {@code owner} receives the results of its successful tasks. */
  Lane(Step step, OpenCalls calls, BiConsumer<Task, Result> owner) {
    this.calls = calls;
    this.owner = owner;
    this.step = step;
  }

  boolean isReady() {
    return id == 0 && !isPaused;
  }

  boolean isRunning() {
    return id != 0;
  }

  boolean runs(long other) {
    return id == other;
  }

  boolean hasUnfinishedCall() {
    return task instanceof Task.Call || task instanceof Task.Commit;
  }

  @Nullable Task task() {
    return task;
  }

  long startedMs() {
    return startedMs;
  }

  @Nullable Throwable failure() {
    return failure;
  }

  void start(Task next) {
    Checks.that(id == 0, "a lane runs one task at a time");
    id = ++step.lastTask;
    task = next;
    startedMs = step.nowMs;
    if (next instanceof Task.Call) {
      calls.begin(this);
    }
    step.effects.add(new WorkerEffect.Start(id, next));
  }

  /** Frees the lane, and returns the task that has ended. */
  Task finish() {
    Task ended = Objects.requireNonNull(task);
    id = 0;
    task = null;
    return ended;
  }

  /** Frees the lane, and passes the result to its owner. */
  void complete(Result result) {
    calls.end(this, result);
    owner.accept(finish(), result);
  }

  void recovered() {
    failures = 0;
    failure = null;
  }

  void failed(Throwable cause) {
    id = 0;
    failure = cause;
    pause(FIRST_PAUSE_MS << Math.min(failures, 10));
    step.effects.add(new Notice.Failed(cause, ++failures));
  }

  void pause(long delayMs) {
    isPaused = true;
    resumeMs = step.nowMs + Math.min(delayMs, step.settings.maxPauseMs());
  }

  /** Only a tick ends a pause, so that a shell without threads returns after a failure. */
  void tick(boolean isForced) {
    if (isForced || step.nowMs >= resumeMs) {
      isPaused = false;
    }
  }

  void cancel() {
    if (id != 0) {
      step.effects.add(new WorkerEffect.Cancel(id));
      finish();
    }
  }
}
