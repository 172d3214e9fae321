package dev.trimaran.events.node.model;

/**
 * Converts to and from ticks, the time unit of KurrentDB clients. A tick is 100 ns, and timestamps
 * count from 1970.
 */
public final class Ticks {

  private static final long TICKS_PER_MILLI = 10_000;

  private Ticks() {}

  public static long ofMillis(long millis) {
    return millis * TICKS_PER_MILLI;
  }

  public static long toMillis(long ticks) {
    return ticks / TICKS_PER_MILLI;
  }
}
