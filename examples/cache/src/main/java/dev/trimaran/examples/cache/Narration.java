package dev.trimaran.examples.cache;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Prints observations, and ends the program if one is wrong. */
final class Narration {

  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  private Narration() {}

  static void print(String step, @Nullable Object observed) {
    System.out.printf("   %-20s %s%n", step, observed == null ? "(nil)" : observed);
  }

  static void print(String step, @Nullable Object observed, @Nullable Object expected) {
    print(step, observed);
    check(Objects.equals(observed, expected), "'" + step + "' gives " + expected);
  }

  static void check(boolean holds, String expectation) {
    if (!holds) {
      throw new AssertionError("expected that " + expectation);
    }
  }

  static void await(String expectation, BooleanSupplier holds) {
    long start = System.nanoTime();
    while (!holds.getAsBoolean()) {
      check(System.nanoTime() - start < TIMEOUT.toNanos(), expectation + " within a minute");
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
  }
}
