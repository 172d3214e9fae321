package dev.trimaran.operations.demo;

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

    /** Returns the stored record numbers. Those outside {@code [from, end)} may be omitted. */
    BitSet read(int from, int end);
  }

  /** The number of writes that were read back at or after {@code atMs}, and how many are lost. */
  record Check(int writes, int lost, long atMs) {}

  private static final Duration CHECK_PAUSE = Duration.ofSeconds(2);

  /** Reading everything in each check would outweigh the writes in the dashboard's charts. */
  private static final int CHECKS_PER_FULL_CHECK = 30;

  private final Target target;
  private final Duration pause;
  private final BitSet acknowledged = new BitSet();
  private final BitSet lost = new BitSet();
  private int errors;

  /** Every acknowledged write below this number has been read back. */
  private int checkedEnd;

  private @Nullable Check latestCheck;

  RecordedLoad(Target target, Duration pause) {
    this.target = target;
    this.pause = pause;
  }

  /** Writes until the thread is interrupted. */
  void run() throws InterruptedException {
    for (int number = 0; ; number++) {
      write(number);
      Thread.sleep(pause);
    }
  }

  /**
   * Reads new writes back until the thread is interrupted. All writes are read again periodically,
   * and also after a write has failed, because the failure may have been a failover.
   */
  void runChecks() throws InterruptedException {
    int knownErrors = 0;
    for (int checks = 0; ; ) {
      Thread.sleep(CHECK_PAUSE);
      int currentErrors = errors();
      try {
        check(checks % CHECKS_PER_FULL_CHECK == 0 || currentErrors != knownErrors);
        knownErrors = currentErrors;
        checks++;
      } catch (RuntimeException _) {
        // The system is unavailable, so the same check is tried again.
      }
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
    return check(true).lost();
  }

  /** Reads back all acknowledged writes, or only those that have never been read back. */
  Check check(boolean isFull) {
    long startMs = Instant.now().toEpochMilli();
    BitSet missing;
    int from;
    synchronized (this) {
      missing = (BitSet) acknowledged.clone();
      from = isFull ? 0 : checkedEnd;
    }
    int end = missing.length();
    missing.clear(0, from);
    missing.andNot(target.read(from, end));
    synchronized (this) {
      lost.clear(from, end);
      lost.or(missing);
      checkedEnd = Math.max(checkedEnd, end);
      long atMs = isFull || latestCheck == null ? startMs : latestCheck.atMs();
      latestCheck =
          new Check(acknowledged.get(0, checkedEnd).cardinality(), lost.cardinality(), atMs);
      return latestCheck;
    }
  }

  synchronized Optional<Check> latestCheck() {
    return Optional.ofNullable(latestCheck);
  }
}
