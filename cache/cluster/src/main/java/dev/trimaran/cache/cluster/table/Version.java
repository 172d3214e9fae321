package dev.trimaran.cache.cluster.table;

/**
 * The version of an effect, and of the entries that it has changed, in a {@code long}: 23 bits of
 * epoch before 40 bits of position. So the later of two versions is the greater number. Positions
 * count on from one epoch to the next, and begin again only before they run out.
 */
public final class Version {

  private static final int POSITION_BITS = 40;

  /** A primary asks for a new epoch from this position on. */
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

  /** As people read it: {@code 3.1200}. */
  public static String text(long version) {
    return epoch(version) + "." + position(version);
  }
}
