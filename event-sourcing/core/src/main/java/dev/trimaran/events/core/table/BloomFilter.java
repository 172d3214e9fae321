package dev.trimaran.events.core.table;

import dev.trimaran.events.core.index.Hashes;
import java.nio.ByteBuffer;

/**
 * A blocked Bloom filter that uses 12 bits per element and has a false positive rate of about 1 in
 * 200. All bits for an element are in one 512-bit block, so a lookup touches one cache line (Putze,
 * Sanders, Singler 2007, section 3).
 */
record BloomFilter(ByteBuffer bytes) {

  private static final int BITS_PER_HASH = 12;
  private static final int PROBES = 6;
  private static final int BLOCK_BYTES = 64;

  /** Returns the size of a filter for a number of hashes, in bytes. */
  static int bytesFor(int hashes) {
    return Math.ceilDiv(hashes * BITS_PER_HASH, BLOCK_BYTES * Byte.SIZE) * BLOCK_BYTES;
  }

  void add(long hash) {
    int block = block(hash);
    long bits = Hashes.mix(hash);
    for (int probe = 0; probe < PROBES; probe++) {
      int word = word(block, bits);
      bytes.putLong(word, bytes.getLong(word) | 1L << bits);
      bits >>>= 9;
    }
  }

  boolean mightContain(long hash) {
    int block = block(hash);
    long bits = Hashes.mix(hash);
    for (int probe = 0; probe < PROBES; probe++) {
      if ((bytes.getLong(word(block, bits)) & 1L << bits) == 0) {
        return false;
      }
      bits >>>= 9;
    }
    return true;
  }

  private int block(long hash) {
    return (int) (((hash >>> 32) * (bytes.limit() / BLOCK_BYTES)) >>> 32) * BLOCK_BYTES;
  }

  private static int word(int block, long bits) {
    return block + (int) (bits >>> 6 & 7) * Long.BYTES;
  }
}
