package dev.trimaran.cache.core.store.eviction;

import java.util.Arrays;

/**
 * The ghost queue of the S3-FIFO eviction algorithm (Yang et al., "FIFO queues are all you need for
 * cache eviction", SOSP 2023, section 4). S3-FIFO puts new keys into a small probationary queue.
 * The ghost queue remembers the keys that were recently evicted from that small queue, so that they
 * can go directly to the main queue if they are stored again.
 *
 * <p>The ghost queue is implemented as a hash table with four slots per bucket. A slot holds a
 * fingerprint (16 bits of the key's hash) and a 16-bit timestamp. Time is measured by counting
 * evictions. In a table with n slots, a fingerprint expires after n evictions. A full bucket drops
 * its oldest fingerprint.
 */
public final class GhostQueue {

  private static final int SLOTS_PER_BUCKET = 4;
  private static final int CHUNK_SLOTS = 1 << 14;
  private static final int AGE_STEPS = 1 << 14;
  private static final int MIN_SLOTS = 1 << 10;

  private static final int[] UNALLOCATED = new int[0];

  private int[][] chunks = new int[0][];
  private long slots;
  private long evictions;
  private long bytes;

  /** Returns the memory used, in bytes. */
  public long bytes() {
    return bytes;
  }

  /**
   * Resizes the table if the number of entries in the cache has changed substantially. Resizing
   * discards all fingerprints.
   */
  public void resizeFor(long entries) {
    if (slots == 0 || entries > 2 * slots || entries < slots / 4 && slots > MIN_SLOTS) {
      slots =
          Math.max(
              MIN_SLOTS, (entries + SLOTS_PER_BUCKET - 1) / SLOTS_PER_BUCKET * SLOTS_PER_BUCKET);
      chunks = new int[(int) ((slots + CHUNK_SLOTS - 1) / CHUNK_SLOTS)][];
      Arrays.fill(chunks, UNALLOCATED);
      evictions = 0;
      bytes = 16 + 4L * chunks.length;
    }
  }

  /** Discards all fingerprints and frees the table. */
  public void clear() {
    chunks = new int[0][];
    slots = 0;
    bytes = 0;
  }

  /** Records that the key with this hash was evicted. */
  public void add(long hash) {
    if (slots == 0) {
      return;
    }
    evictions++;
    long bucket = bucket(hash);
    int[] chunk = chunk(bucket);
    int at = (int) (bucket % CHUNK_SLOTS);
    int oldest = at;
    for (int i = at; i < at + SLOTS_PER_BUCKET; i++) {
      if (chunk[i] == 0) {
        oldest = i;
        break;
      }
      if (age(chunk[i]) > age(chunk[oldest])) {
        oldest = i;
      }
    }
    chunk[oldest] = fingerprint(hash) << 16 | now();
  }

  /** Returns whether the key with this hash was evicted recently. */
  public boolean contains(long hash) {
    if (slots == 0) {
      return false;
    }
    long bucket = bucket(hash);
    int[] chunk = chunks[(int) (bucket / CHUNK_SLOTS)];
    if (chunk.length == 0) {
      return false;
    }
    int at = (int) (bucket % CHUNK_SLOTS);
    for (int i = at; i < at + SLOTS_PER_BUCKET; i++) {
      if (chunk[i] >>> 16 == fingerprint(hash) && age(chunk[i]) <= slots / evictionsPerTick()) {
        return true;
      }
    }
    return false;
  }

  /** Returns the first slot of the bucket, which is selected by the high bits of the hash. */
  private long bucket(long hash) {
    return (hash >>> 32) * (slots / SLOTS_PER_BUCKET) >>> 32 << 2;
  }

  /**
   * Returns the fingerprint of a hash, taken from bits that are not used to select the bucket.
   * Never returns 0, which marks an empty slot.
   */
  private static int fingerprint(long hash) {
    return (int) hash & 0xFFFF | 1;
  }

  private long evictionsPerTick() {
    return Math.max(1, slots / AGE_STEPS);
  }

  private int now() {
    return (int) (evictions / evictionsPerTick()) & 0xFFFF;
  }

  private int age(int slot) {
    return (now() - slot) & 0xFFFF;
  }

  private int[] chunk(long bucket) {
    int number = (int) (bucket / CHUNK_SLOTS);
    int[] chunk = chunks[number];
    if (chunk.length == 0) {
      chunk = new int[(int) Math.min(CHUNK_SLOTS, slots - (long) number * CHUNK_SLOTS)];
      chunks[number] = chunk;
      bytes += 16 + 4L * chunk.length;
    }
    return chunk;
  }
}
