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

  void setRecording(boolean on) {
    recording = on;
  }

  /** Prevents new calls from starting. The run ends when the calls in flight have completed. */
  void stop() {
    remaining = 0;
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
