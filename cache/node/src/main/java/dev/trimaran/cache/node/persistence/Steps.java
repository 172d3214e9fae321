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
 * The disk operations of the append log, in steps: each begins when the last has succeeded. A step
 * that finds the disk full is tried again by {@link #again}; after any other failure no step
 * begins. All methods belong to the cache's loop.
 */
final class Steps {

  private static final Logger LOG = LoggerFactory.getLogger(Steps.class);

  /** Disk operations; the completion is called when all of them have ended. */
  interface Action {
    void begin(Completion completion) throws IOException;
  }

  private record Step(@Nullable LogFile file, Action action, Runnable then) {}

  private final Executor loop;
  private final Runnable onIdle;
  private final Consumer<IOException> onFailure;
  private final Runnable onProgress;
  private final ArrayDeque<Step> waiting = new ArrayDeque<>();
  private CompletableFuture<@Nullable IOException> outcome = new CompletableFuture<>();
  private @Nullable Step running;
  private @Nullable Step withoutRoom;
  private @Nullable Completion closing;
  private boolean failed;

  /**
   * @param onIdle adds a step, if there is something to write
   * @param onProgress called when a step has succeeded
   */
  Steps(Executor loop, Runnable onIdle, Consumer<IOException> onFailure, Runnable onProgress) {
    this.loop = loop;
    this.onIdle = onIdle;
    this.onFailure = onFailure;
    this.onProgress = onProgress;
  }

  /**
   * Adds a step.
   *
   * @param file the file that it writes, opened again after the disk was full; null if there is
   *     none
   * @param then runs on the loop when it has succeeded
   */
  void add(@Nullable LogFile file, Action action, Runnable then) {
    waiting.add(new Step(file, action, then));
  }

  /** Whether a step has found the disk full, and waits for {@link #again}. */
  boolean isFull() {
    return withoutRoom != null;
  }

  /** Begins the next step, unless one is running. */
  void go() {
    if (running != null || failed || isFull()) {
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

  /** Tries the step again that has found the disk full. */
  void again() {
    Step again = withoutRoom;
    if (again != null && running == null && !failed) {
      begin(again);
    }
  }

  /** Runs all steps. Blocks. */
  void finish() throws IOException {
    go();
    for (Step step = running; step != null; step = running) {
      ended(step, outcome.join());
    }
    if (failed || isFull()) {
      throw new IOException(
          "the append-only log cannot be written because the disk is full or has failed");
    }
  }

  /** Runs all steps and reports the result; now a full disk is a failure too. */
  void close(Completion done) {
    if (failed) {
      done.done(null); // onFailure has reported it.
      return;
    }
    closing = done;
    add(null, completion -> completion.done(null), () -> done.done(null));
    again();
    go();
  }

  private void begin(Step step) {
    CompletableFuture<@Nullable IOException> mine = new CompletableFuture<>();
    running = step;
    outcome = mine;
    Completion completion =
        failure -> {
          mine.complete(failure);
          loop.execute(() -> ended(step, failure));
        };
    LogFile file = step.file();
    try {
      if (step == withoutRoom && file != null) {
        file.openAnew();
      }
      step.action().begin(completion);
    } catch (IOException e) {
      completion.done(e);
    }
  }

  private void ended(Step step, @Nullable IOException failure) {
    if (running != step) {
      return; // finish() has handled it.
    }
    running = null;
    if (failure instanceof DiskFullException && closing == null) {
      if (!isFull()) {
        LOG.error("the disk is full: writes are rejected until space is freed", failure);
      }
      withoutRoom = step;
    } else if (failure != null) {
      failed(failure);
    } else {
      if (isFull()) {
        LOG.info("disk space is available again, and no changes to the append-only log were lost");
      }
      withoutRoom = null;
      step.then().run();
      go();
      onProgress.run();
    }
  }

  /** Ends the log: what follows a lost write must not be written. */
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
