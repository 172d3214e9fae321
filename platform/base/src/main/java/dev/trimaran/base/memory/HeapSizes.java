package dev.trimaran.base.memory;

/** Estimates the heap that large arrays occupy. */
public final class HeapSizes {

  private static final int ARRAY_HEADER_BYTES = 16;

  /** G1's default: the heap divided by 2,048, rounded up to a power of two from 1 to 32 MiB. */
  private static final long REGION_BYTES =
      Long.highestOneBit(
          2 * Math.clamp(Runtime.getRuntime().maxMemory() / 2048, 1L << 20, 32L << 20) - 1);

  private HeapSizes() {}

  public static long regionBytes() {
    return REGION_BYTES;
  }

  /** Returns the size of a byte array. G1 uses whole regions for an array above half a region. */
  public static long ofArray(long length) {
    long bytes = length + ARRAY_HEADER_BYTES;
    return bytes <= REGION_BYTES / 2 ? bytes : Math.ceilDiv(bytes, REGION_BYTES) * REGION_BYTES;
  }

  /**
   * Returns the heap that a byte array occupies among many of its size. G1 never splits an array
   * below half a region, so only two arrays of 350 kB fit in a region of 1 MiB.
   */
  public static long ofArrayAmongMany(long length, long regionBytes) {
    long bytes = length + ARRAY_HEADER_BYTES;
    return bytes < regionBytes / 2
        ? regionBytes / (regionBytes / bytes)
        : Math.ceilDiv(bytes, regionBytes) * regionBytes;
  }
}
