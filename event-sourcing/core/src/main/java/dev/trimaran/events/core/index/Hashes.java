package dev.trimaran.events.core.index;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * The index's hash function for names and its checksum for file blocks. Both are part of the file
 * format. They are implemented here because the pure core modules do not use the JDK's CRC classes.
 */
public final class Hashes {

  private static final long PRIME = 0x9E3779B97F4A7C15L;

  private Hashes() {}

  /** Returns the hash of a stream name. */
  public static long stream(String name) {
    return text(PRIME, name);
  }

  static long text(long seed, String text) {
    long hash = seed;
    for (int i = 0; i < text.length(); i++) {
      hash = (hash ^ text.charAt(i)) * PRIME;
      hash ^= hash >>> 32;
    }
    return mix(hash ^ text.length());
  }

  /** Applies the SplitMix64 finalizer, in which every input bit affects every output bit. */
  public static long mix(long value) {
    long hash = value;
    hash = (hash ^ (hash >>> 30)) * 0xBF58476D1CE4E5B9L;
    hash = (hash ^ (hash >>> 27)) * 0x94D049BB133111EBL;
    return hash ^ (hash >>> 31);
  }

  /**
   * Returns the checksum of the buffer's remaining bytes. A change confined to one aligned 8-byte
   * word is always detected, because the function that mixes in each word is a bijection. Any other
   * change is missed with a probability of 1 in 2^64.
   */
  public static long checksum(ByteBuffer bytes) {
    ByteBuffer data = bytes.duplicate().order(ByteOrder.BIG_ENDIAN);
    long hash = mix(data.remaining() + PRIME);
    while (data.remaining() >= Long.BYTES) {
      hash = step(hash, data.getLong());
    }
    long rest = 0;
    while (data.hasRemaining()) {
      rest = rest << 8 | data.get() & 0xff;
    }
    return mix(step(hash, rest));
  }

  private static long step(long hash, long word) {
    return Long.rotateLeft((hash ^ word) * PRIME, 29);
  }
}
