package dev.trimaran.cache.cluster.table;

/**
 * Packs the version of a write into a {@code long}, with 23 bits of epoch above 40 bits of
 * position, so that a later version is a greater number. Positions continue from one epoch to the
 * next, and restart only when they are about to overflow.
 */
public final class Version {

  private static final int POSITION_BITS = 40;

  /** A primary that reaches this position requests a new epoch, to prevent an overflow. */
  public static final long LATE_POSITION = 1L << (POSITION_BITS - 1);

  private Version() {}

  public static long of(int epoch, long position) {
    return (long) epoch << POSITION_BITS | position;
  }

  public static int epoch(long version) {
    return (int) (version >>> POSITION_BITS);
  }

  public static long position(long version) {
    return version & ((1L << POSITION_BITS) - 1);
  }

  /** Formats a version as epoch and position, such as {@code 3.1200}. */
  public static String text(long version) {
    return epoch(version) + "." + position(version);
  }
}
