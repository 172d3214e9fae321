package dev.trimaran.cache.core.store.rdb;

/**
 * Decompresses LZF, the format in which Redis compresses strings. LZF data is a sequence of blocks,
 * each of which starts with a control byte. If the control byte has a value {@code n} below 32, it
 * is followed by {@code n + 1} literal bytes. Otherwise, the block repeats earlier output, and the
 * control byte contains the number of bytes to repeat and the high bits of the distance back to
 * those bytes.
 */
public final class Lzf {

  private static final int MAX_LITERALS = 1 << 5;
  private static final int LONG_LENGTH = 7;

  /** The longest repetition takes 3 bytes and produces 264. */
  private static final int MAX_RATIO = 88;

  private Lzf() {}

  static boolean isPlausible(int compressedBytes, int size) {
    return size <= (long) MAX_RATIO * compressedBytes;
  }

  public static byte[] decompress(byte[] array, int offset, int length, int size) {
    check(isPlausible(length, size)); // A corrupt size must not exhaust the heap.
    byte[] out = new byte[size];
    int end = offset + length;
    int from = offset;
    int to = 0;
    while (from < end) {
      int head = array[from++] & 0xFF;
      if (head < MAX_LITERALS) {
        int literals = head + 1;
        check(from + literals <= end && to + literals <= size);
        System.arraycopy(array, from, out, to, literals);
        from += literals;
        to += literals;
        continue;
      }
      int run = head >> 5;
      check(from < end);
      if (run == LONG_LENGTH) {
        run += array[from++] & 0xFF;
        check(from < end);
      }
      int back = to - ((head & (MAX_LITERALS - 1)) << 8) - (array[from++] & 0xFF) - 1;
      run += 2;
      check(back >= 0 && to + run <= size);
      for (int i = 0; i < run; i++) { // Copy byte by byte, because the ranges may overlap.
        out[to++] = out[back++];
      }
    }
    check(to == size);
    return out;
  }

  private static void check(boolean condition) {
    if (!condition) {
      throw new BadPayloadException("compressed string");
    }
  }
}
