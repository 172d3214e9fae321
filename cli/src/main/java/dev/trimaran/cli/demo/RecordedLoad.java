package dev.trimaran.cli.demo;

import java.util.BitSet;
import java.time.Duration;

/** Writes numbered things to one system, and remembers which it has acknowledged. */
final class RecordedLoad {

  /** One of the three systems, by its client. Both methods fail by any unchecked exception. */
  interface Target {

    void write(int number);

    /** Which of the numbers below {@code end} it has. */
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
      note(number, true);
    } catch (RuntimeException _) {
      note(number, false); // It may or may not last, and nobody was promised either.
    }
  }

  private synchronized void note(int number, boolean isAcknowledged) {
    acknowledged.set(number, isAcknowledged);
    errors += isAcknowledged ? 0 : 1;
  }

  synchronized int writes() {
    return acknowledged.cardinality();
  }

  synchronized int errors() {
    return errors;
  }

  /** Reads back all that was acknowledged so far, and counts what is missing. */
  int lost() {
    BitSet promised;
    synchronized (this) {
      promised = (BitSet) acknowledged.clone();
    }
    promised.andNot(target.read(promised.length()));
    return promised.cardinality();
  }
}
