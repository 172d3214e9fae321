package dev.trimaran.cache.cluster.table;

/** Compares cluster IDs, one of which comes from a text file without a checksum. */
public final class ClusterIds {

  /**
   * The number of hexadecimal digits in which a damaged ID may differ. IDs are random, so two
   * clusters come this close with a probability of about 1 in 10^15.
   */
  private static final int MAX_DAMAGED_DIGITS = 2;

  private ClusterIds() {}

  /** Returns whether {@code stored} is {@code id}, possibly with a few damaged digits. */
  public static boolean matches(long stored, long id) {
    if (stored == 0 || id == 0) {
      return stored == id;
    }
    int different = 0;
    for (long rest = stored ^ id; rest != 0; rest >>>= 4) {
      different += (rest & 0xf) == 0 ? 0 : 1;
    }
    return different <= MAX_DAMAGED_DIGITS;
  }
}
