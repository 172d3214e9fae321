package dev.trimaran.cache.core.packed;

import dev.trimaran.cache.core.model.CommandErrors;
import java.util.function.LongPredicate;

/**
 * How large values may become, and up to where small ones keep their compact encodings, as {@code
 * OBJECT ENCODING} returns them: the settings {@code hash-max-listpack-entries} and their like, one
 * object for a node, with Redis 7.0's defaults. A change holds for what is written from then on.
 */
public final class ValueLimits {

  /** The longest string, even if the parameter allows more. */
  private static final long MOST_STRING_BYTES = 512L << 20;

  /** Growth up to this size is not checked. */
  private static final long LARGE_BYTES = 256 << 10;

  private long stringBytes = MOST_STRING_BYTES;
  private long queryBytes = 1L << 30;
  private long shareBytes = Long.MAX_VALUE;
  private LongPredicate hasRoom = _ -> true;
  private long sparseHyperLogLogBytes = 3000;
  private long hashEntries = 512;
  private long hashValue = 64;
  private long setIntegers = 512;
  private long sortedSetEntries = 128;
  private long sortedSetValue = 64;
  private long streamChunkEntries = 100;
  private long streamChunkBytes = 4096;

  /** The longest string, in bytes: {@code proto-max-bulk-len}, 512 MiB at most. */
  public long stringBytes() {
    return stringBytes;
  }

  public void stringBytes(long bytes) {
    stringBytes = Math.min(bytes, MOST_STRING_BYTES);
  }

  /**
   * Of the requests that a client has queued for its {@code EXEC}, in bytes: {@code
   * client-query-buffer-limit}, for they are read and not executed, or the share if that is less.
   */
  public long queuedBytes() {
    return Math.min(queryBytes, shareBytes);
  }

  public void queryBytes(long bytes) {
    queryBytes = bytes;
  }

  /**
   * Throws an error if a string would grow beyond the share of a client, or beyond the free memory:
   * a request of a few bytes can ask for gigabytes of zeros.
   */
  public void checkGrowth(long before, long wanted) {
    boolean isLarge = wanted > before && wanted > LARGE_BYTES;
    if (isLarge && (wanted > shareBytes || !hasRoom.test(wanted))) {
      throw CommandErrors.OUT_OF_MEMORY;
    }
  }

  /** Whether there is memory for so many bytes more. */
  public boolean hasRoom(long bytes) {
    return hasRoom.test(bytes);
  }

  /**
   * Sets the share of the memory that one client may use; there is no such limit at first.
   *
   * @param hasRoom whether there is memory for an array of so many bytes
   */
  public void share(long bytes, LongPredicate hasRoom) {
    shareBytes = bytes;
    this.hasRoom = hasRoom;
  }

  /** {@code hll-sparse-max-bytes}. */
  public long sparseHyperLogLogBytes() {
    return sparseHyperLogLogBytes;
  }

  public void sparseHyperLogLogBytes(long bytes) {
    sparseHyperLogLogBytes = bytes;
  }

  /** {@code hash-max-listpack-entries}. */
  public long hashEntries() {
    return hashEntries;
  }

  public void hashEntries(long fields) {
    hashEntries = fields;
  }

  /** {@code hash-max-listpack-value}, in bytes. */
  public long hashValue() {
    return hashValue;
  }

  public void hashValue(long bytes) {
    hashValue = bytes;
  }

  /** {@code set-max-intset-entries}. */
  public long setIntegers() {
    return setIntegers;
  }

  public void setIntegers(long members) {
    setIntegers = members;
  }

  /** {@code zset-max-listpack-entries}. */
  public long sortedSetEntries() {
    return sortedSetEntries;
  }

  public void sortedSetEntries(long members) {
    sortedSetEntries = members;
  }

  /** {@code zset-max-listpack-value}, in bytes. */
  public long sortedSetValue() {
    return sortedSetValue;
  }

  public void sortedSetValue(long bytes) {
    sortedSetValue = bytes;
  }

  /** {@code stream-node-max-entries}; 0 is no limit. */
  public long streamChunkEntries() {
    return streamChunkEntries;
  }

  public void streamChunkEntries(long entries) {
    streamChunkEntries = entries;
  }

  /** {@code stream-node-max-bytes}; 0 is no limit. */
  public long streamChunkBytes() {
    return streamChunkBytes;
  }

  public void streamChunkBytes(long bytes) {
    streamChunkBytes = bytes;
  }
}
