package dev.trimaran.cli.demo;

import java.time.Duration;
import java.util.BitSet;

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

  private final Target target;
  private final Duration pause;
  private final BitSet acknowledged = new BitSet();
  private int errors;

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
    BitSet missing;
    synchronized (this) {
      missing = (BitSet) acknowledged.clone();
    }
    missing.andNot(target.read(missing.length()));
    return missing.cardinality();
  }
}
