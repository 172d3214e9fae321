package dev.trimaran.cache.core.store;

import dev.trimaran.base.Checks;
import dev.trimaran.base.InvariantViolation;
import dev.trimaran.cache.core.store.expiry.TimerWheel;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The table of all slabs, by number. A slab is a large byte array that stores cache entries as
 * records. A record is identified by its <i>handle</i>: the slab number, followed by {@value
 * #OFFSET_BITS} bits for the offset within the slab.
 *
 * <p>While the store is small, new slabs are small too. This keeps the memory usage of a nearly
 * empty database low, and makes it possible to enforce a low memory limit. The array of the most
 * recently freed slab is kept for reuse.
 */
final class Slabs {

  static final int OFFSET_BITS = 18;
  static final int OFFSET_MASK = (1 << OFFSET_BITS) - 1;

  private static final int MIN_LENGTH_BITS = 14;
  private static final int MAX_SLABS = 1 << 22;

  /** The array of each slab, for direct access to records. */
  byte[][] arrays = new byte[16][];

  private @Nullable Slab[] slabs = new Slab[16];
  private int[] free = new int[16];
  private int freeCount;
  private int used = 1; // Slab 0 is never used, so no handle is 0.
  private long bytes;
  private byte @Nullable [] spare;
  private final MemoryTracker memory;
  private final TimerWheel wheel;

  Slabs(MemoryTracker memory, TimerWheel wheel) {
    this.memory = memory;
    this.wheel = wheel;
    arrays[0] = new byte[0];
  }

  Slab at(int number) {
    Slab slab = slabs[number];
    if (slab == null) {
      throw new InvariantViolation("a slab number in use must refer to a slab");
    }
    return slab;
  }

  Slab of(long handle) {
    return at((int) (handle >>> OFFSET_BITS));
  }

  /** Returns the exclusive upper bound of the slab numbers in use. */
  int numberLimit() {
    return used;
  }

  /** Returns the slab with the given number, or null. */
  @Nullable Slab peek(int number) {
    return slabs[number];
  }

  /**
   * Returns the length for the next slab. The length grows with the amount of data in the store,
   * but is kept small relative to the memory limit. The slab also has room for at least eight
   * records of {@code size} bytes, so that little space is wasted at its end.
   */
  int nextLength(long maxBytes, int size) {
    long base = maxBytes > 0 ? Math.min(bytes / 16, maxBytes / 128) : bytes / 16;
    int bits = MIN_LENGTH_BITS;
    while (bits < OFFSET_BITS && 1L << (bits + 1) <= Math.max(base, 16L * size)) {
      bits++;
    }
    return (1 << bits) - 16;
  }

  Slab open(Log log, int length) {
    byte[] array;
    if (spare != null && spare.length == length) {
      array = spare;
      spare = null;
    } else {
      array = new byte[length];
      memory.add(Slab.footprint(length));
      bytes += length;
    }
    int number = freeCount > 0 ? free[--freeCount] : used++;
    Checks.that(number < MAX_SLABS, "slab numbers must fit in 22 bits");
    if (number == slabs.length) {
      slabs = Arrays.copyOf(slabs, 2 * number);
      arrays = Arrays.copyOf(arrays, 2 * number);
    }
    Slab slab = new Slab(number, array, log);
    slabs[number] = slab;
    arrays[number] = array;
    return slab;
  }

  void close(Slab slab) {
    long before = wheel.bytes();
    wheel.drop(slab.number);
    memory.add(wheel.bytes() - before);
    slabs[slab.number] = null;
    arrays[slab.number] = arrays[0];
    if (freeCount == free.length) {
      free = Arrays.copyOf(free, 2 * freeCount);
    }
    free[freeCount++] = slab.number;
    releaseSpare();
    spare = slab.bytes;
  }

  /** Returns the size of the array that is kept for reuse, in bytes. */
  long spareBytes() {
    return spare == null ? 0 : Slab.footprint(spare.length);
  }

  /** Frees the array that is kept for reuse; returns whether there was one. */
  boolean releaseSpare() {
    if (spare == null) {
      return false;
    }
    memory.add(-Slab.footprint(spare.length));
    bytes -= spare.length;
    spare = null;
    return true;
  }
}
