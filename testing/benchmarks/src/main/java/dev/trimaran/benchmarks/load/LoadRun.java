package dev.trimaran.benchmarks.load;

import java.util.concurrent.CompletableFuture;
import org.HdrHistogram.Histogram;

/**
 * The state of one load generator run, shared by all of its connections. After the run has started,
 * only the event loop accesses this state.
 */
final class LoadRun {

  private static final long MAX_LATENCY_MICROS = 120_000_000;

  private final Histogram micros = new Histogram(MAX_LATENCY_MICROS, 3);
  private final CompletableFuture<Void> drained = new CompletableFuture<>();
  private long remaining;
  private long intervalNanos;
  private long stoppedNanos;
  private int open;
  private boolean recording;
  private long errors;
  private String firstError = "";

  /**
   * Creates the state of a run.
   *
   * @param connections the number of connections that will be opened
   * @param calls the maximum number of calls
   */
  LoadRun(int connections, long calls) {
    this.open = connections;
    this.remaining = calls;
  }

  /** Returns a run in which each connection starts a call at a fixed interval. */
  static LoadRun scheduled(int connections, long intervalNanos) {
    var run = new LoadRun(connections, Long.MAX_VALUE);
    run.intervalNanos = intervalNanos;
    run.recording = true;
    return run;
  }

  /** Returns the time between the calls of a connection, or 0 in a closed loop. */
  long intervalNanos() {
    return intervalNanos;
  }

  /** Returns whether the run was stopped before a call was due. */
  boolean endsBefore(long dueNanos) {
    return remaining <= 0 && stoppedNanos - dueNanos < 0;
  }

  void discardLatencies() {
    micros.reset();
  }

  void setRecording(boolean on) {
    recording = on;
  }

  /** Prevents new calls from starting. The run ends when the calls in flight have completed. */
  void stop() {
    remaining = 0;
    stoppedNanos = System.nanoTime();
  }

  /**
   * Records a completed call.
   *
   * @return whether the client should start another call
   */
  boolean recordCompletion(long startedNanos, boolean succeeded) {
    if (recording) {
      if (succeeded) {
        long took = (System.nanoTime() - startedNanos) / 1_000;
        micros.recordValue(Math.min(took, MAX_LATENCY_MICROS));
      } else {
        errors++;
      }
    }
    return --remaining > 0;
  }

  void recordError(String reason) {
    if (firstError.isEmpty()) {
      firstError = reason;
    }
  }

  void fail(String reason) {
    recordError(reason);
    errors++;
  }

  void onConnectionClosed() {
    if (--open == 0) {
      drained.complete(null);
    }
  }

  CompletableFuture<Void> drained() {
    return drained;
  }

  LoadResult result(long nanos) {
    return new LoadResult(nanos, errors, firstError, micros);
  }
}
