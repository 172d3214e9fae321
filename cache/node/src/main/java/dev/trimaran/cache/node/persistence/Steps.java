package dev.trimaran.cache.node.persistence;

import dev.trimaran.base.port.Completion;
import dev.trimaran.base.port.DiskFullException;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the disk operations of the append-only log as a sequence of steps. A <em>step</em> is a
 * group of operations, such as a write followed by a sync. Each step starts when the previous step
 * has succeeded. A step that fails because the disk is full is retried by {@link #retry}. After any
 * other failure, no further step runs. All methods must be called on the cache's event loop.
 */
final class Steps {

  private static final Logger LOG = LoggerFactory.getLogger(Steps.class);

  /**
   * A group of disk operations. It calls the given {@link Completion} when all of them have
   * finished.
   */
  interface Action {
    void begin(Completion completion) throws IOException;
  }

  private record Step(@Nullable LogFile file, Action action, Runnable onSuccess) {}

  private final Executor loop;
  private final Runnable onIdle;
  private final Consumer<IOException> onFailure;
  private final Runnable onProgress;
  private final ArrayDeque<Step> waiting = new ArrayDeque<>();
  private CompletableFuture<@Nullable IOException> outcome = new CompletableFuture<>();
  private @Nullable Step running;
  private @Nullable Step blockedByFullDisk;
  private @Nullable Completion closing;
  private boolean failed;

  /**
   * Creates an empty sequence.
   *
   * @param onIdle a callback that runs when no step is queued, and may add a step
   * @param onProgress a callback that runs when a step has succeeded or has found the disk full
   */
  Steps(Executor loop, Runnable onIdle, Consumer<IOException> onFailure, Runnable onProgress) {
    this.loop = loop;
    this.onIdle = onIdle;
    this.onFailure = onFailure;
    this.onProgress = onProgress;
  }

  /**
   * Queues a step.
   *
   * @param file the file that the step writes, or null if there is none. The file is reopened after
   *     a disk-full error
   * @param onSuccess a callback that runs on the event loop when the step has succeeded
   */
  void add(@Nullable LogFile file, Action action, Runnable onSuccess) {
    waiting.add(new Step(file, action, onSuccess));
  }

  /**
   * Returns whether a step has failed because the disk is full, and is waiting for {@link #retry}.
   */
  boolean isFull() {
    return blockedByFullDisk != null;
  }

  /** Returns whether {@link #runNext} can start a step. */
  boolean isIdle() {
    return running == null && !failed && !isFull();
  }

  /** Starts the next step, unless a step is running. */
  void runNext() {
    if (!isIdle()) {
      return;
    }
    if (waiting.isEmpty()) {
      onIdle.run();
    }
    Step next = waiting.poll();
    if (next != null) {
      begin(next);
    }
  }

  /** Retries the step that failed because the disk was full, if there is one. */
  void retry() {
    Step retry = blockedByFullDisk;
    if (retry != null && running == null && !failed) {
      begin(retry);
    }
  }

  /** Runs all queued steps, and blocks until they have finished. */
  void finish() throws IOException {
    runNext();
    for (Step step = running; step != null; step = running) {
      ended(step, outcome.join());
    }
    if (failed || isFull()) {
      throw new IOException(
          "the append-only log cannot be written because the disk is full or has failed");
    }
  }

  /**
   * Runs all remaining steps and reports the result to {@code done}. After this call, a step that
   * fails because the disk is full is not retried again.
   */
  void close(Completion done) {
    if (failed) {
      done.done(null); // The failure has already been reported through onFailure.
      return;
    }
    closing = done;
    add(null, completion -> completion.done(null), () -> done.done(null));
    retry();
    runNext();
  }

  private void begin(Step step) {
    CompletableFuture<@Nullable IOException> result = new CompletableFuture<>();
    running = step;
    outcome = result;
    Completion completion =
        failure -> {
          result.complete(failure);
          loop.execute(() -> ended(step, failure));
        };
    LogFile file = step.file();
    try {
      if (step == blockedByFullDisk && file != null) {
        file.reopen();
      }
      step.action().begin(completion);
    } catch (IOException e) {
      completion.done(e);
    }
  }

  private void ended(Step step, @Nullable IOException failure) {
    if (running != step) {
      return; // finish() has already handled this step.
    }
    running = null;
    if (failure instanceof DiskFullException && closing == null) {
      if (!isFull()) {
        LOG.error("the disk is full: writes are rejected until space is freed", failure);
      }
      blockedByFullDisk = step;
      onProgress.run();
    } else if (failure != null) {
      failed(failure);
    } else {
      if (isFull()) {
        LOG.info("disk space is available again, and no changes to the append-only log were lost");
      }
      blockedByFullDisk = null;
      step.onSuccess().run();
      runNext();
      onProgress.run();
    }
  }

  /**
   * Stops the log permanently. Writing more data after a failed write would leave a gap in the log.
   */
  private void failed(IOException failure) {
    failed = true;
    Completion completion = closing;
    if (completion == null) {
      onFailure.accept(failure);
    } else {
      completion.done(failure);
    }
  }
}
