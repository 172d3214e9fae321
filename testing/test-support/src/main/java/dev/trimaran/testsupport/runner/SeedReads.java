package dev.trimaran.testsupport.runner;

import java.util.concurrent.atomic.AtomicLong;

/** Counts how often tests read their first seed, which reveals a test that ignores it. */
public final class SeedReads {

  private static final AtomicLong COUNT = new AtomicLong();

  private SeedReads() {}

  /** Counts one read. */
  public static void increment() {
    COUNT.incrementAndGet();
  }

  static long count() {
    return COUNT.get();
  }
}
