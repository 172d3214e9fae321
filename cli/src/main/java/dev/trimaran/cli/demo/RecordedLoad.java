package dev.trimaran.cli.demo;

import java.time.Duration;
import java.time.Instant;
import java.util.BitSet;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A workload that writes numbered records to one system (the key-value store, the cache or the
 * event store) and tracks which writes were acknowledged.
 */
final class RecordedLoad {

  /** A client of the system under load. Both methods report failure with an unchecked exception. */
  interface Target {

    void write(int number);

    /** Returns the record numbers below {@code end} that the system has stored. */
    BitSet read(int end);
  }

  /** The result of reading back the {@code writes} that were acknowledged until {@code atMs}. */
  record Check(int writes, int lost, long atMs) {}

  private static final Duration MIN_CHECK_PAUSE = Duration.ofSeconds(5);
  private static final Duration MAX_CHECK_PAUSE = Duration.ofSeconds(30);

  /**
   * Checks take longer as the data grows, so the pause after a check is a multiple of its duration.
   */
  private static final int CHECK_PAUSE_FACTOR = 20;

  private final Target target;
  private final Duration pause;
  private final BitSet acknowledged = new BitSet();
  private int errors;
  private @Nullable Check latestCheck;

  RecordedLoad(Target target, Duration pause) {
    this.target = target;
    this.pause = pause;
  }

  /** Writes until the thread is interrupted. */
  void run() {
    try {
      for (int number = 0; ; number++) {
        write(number);
        Thread.sleep(pause);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** Checks for lost writes periodically, until the thread is interrupted. */
  void runChecks() {
    try {
      for (Duration wait = MIN_CHECK_PAUSE; ; ) {
        Thread.sleep(wait);
        long startNanos = System.nanoTime();
        try {
          lost();
          long nanos = CHECK_PAUSE_FACTOR * (System.nanoTime() - startNanos);
          wait =
              Duration.ofNanos(
                  Math.clamp(nanos, MIN_CHECK_PAUSE.toNanos(), MAX_CHECK_PAUSE.toNanos()));
        } catch (RuntimeException _) {
          wait = MIN_CHECK_PAUSE; // The system is unavailable. The previous result keeps its time.
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  void write(int number) {
    try {
      target.write(number);
      recordOutcome(number, true);
    } catch (RuntimeException _) {
      recordOutcome(number, false); // The outcome is unknown, so the write is not checked later.
    }
  }

  private synchronized void recordOutcome(int number, boolean isAcknowledged) {
    acknowledged.set(number, isAcknowledged);
    errors += isAcknowledged ? 0 : 1;
  }

  synchronized int writes() {
    return acknowledged.cardinality();
  }

  synchronized int errors() {
    return errors;
  }

  /** Reads back all writes acknowledged so far and returns how many are missing. */
  int lost() {
    long atMs = Instant.now().toEpochMilli();
    BitSet missing;
    synchronized (this) {
      missing = (BitSet) acknowledged.clone();
    }
    int writes = missing.cardinality();
    missing.andNot(target.read(missing.length()));
    recordCheck(new Check(writes, missing.cardinality(), atMs));
    return missing.cardinality();
  }

  private synchronized void recordCheck(Check check) {
    if (latestCheck == null || check.atMs() >= latestCheck.atMs()) {
      latestCheck = check;
    }
  }

  synchronized Optional<Check> latestCheck() {
    return Optional.ofNullable(latestCheck);
  }
}
