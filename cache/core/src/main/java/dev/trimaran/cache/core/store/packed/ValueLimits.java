package dev.trimaran.cache.core.store.packed;

import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;

/**
 * A node's limits on the size of values. This class also holds the thresholds below which a
 * collection uses a compact encoding, such as {@code hash-max-listpack-entries}. The defaults are
 * the same as in Redis 7.0. Changing a limit affects only subsequent writes.
 */
public final class ValueLimits {

  /** The hard limit on string length. It applies even if {@code proto-max-bulk-len} is higher. */
  private static final long MAX_STRING_BYTES = 512L << 20;

  /** The string length up to which {@link #checkGrowth} skips its check. */
  private static final long LARGE_BYTES = 256 << 10;

  /** The temporary memory that a command may always use. Only one command runs at a time. */
  static final long UNCHECKED_BYTES = 1 << 20;

  private LongConsumer hold = _ -> {};
  private IntSupplier journalCopies = () -> 0;
  private long tableBytes;
  private LongPredicate haveReplicasRoom = _ -> true;
  private long requestGrowthBytes;
  private long stringBytes = MAX_STRING_BYTES;
  private BooleanSupplier isReplaying = () -> false;
  private long queryBytes = 1L << 30;
  private long clientLimitBytes = Long.MAX_VALUE;
  private LongPredicate hasRoom = _ -> true;
  private long sparseHyperLogLogBytes = 3000;
  private long maxHashEntries = 512;
  private long maxHashValue = 64;
  private long maxIntsetEntries = 512;
  private long maxSortedSetEntries = 128;
  private long maxSortedSetValue = 64;
  private long streamChunkEntries = 100;
  private long streamChunkBytes = 4096;

  /**
   * Returns the maximum string length in bytes: {@code proto-max-bulk-len}, but at most 512 MiB.
   */
  public long stringBytes() {
    return stringBytes < MAX_STRING_BYTES && isReplaying.getAsBoolean()
        ? MAX_STRING_BYTES
        : stringBytes;
  }

  /**
   * Sets the test for stored and replicated requests. {@code proto-max-bulk-len} does not apply to
   * them, because they recreate strings that were accepted earlier, possibly under a higher limit.
   */
  public void replaying(BooleanSupplier test) {
    isReplaying = test;
  }

  public void stringBytes(long bytes) {
    stringBytes = Math.min(bytes, MAX_STRING_BYTES);
  }

  /**
   * Returns the maximum total size in bytes of the requests that a client may queue for {@code
   * EXEC}. The limit is the lower of {@code client-query-buffer-limit} and the amount of memory
   * that one client may use. The former applies because queued requests, like requests in the query
   * buffer, have been read but not yet executed.
   */
  public long queuedBytes() {
    return Math.min(queryBytes, clientLimitBytes);
  }

  public void queryBytes(long bytes) {
    queryBytes = bytes;
  }

  /**
   * Checks that a string may grow to {@code newLength} bytes. Throws an out-of-memory error if that
   * length exceeds either the free memory or the amount of memory that one client may use. This
   * check is needed because a tiny request, such as {@code SETRANGE} with a large offset, can
   * create a huge string.
   */
  public void checkGrowth(long oldLength, long newLength) {
    boolean isLarge = newLength > oldLength && newLength > LARGE_BYTES;
    if (isLarge && !isReplaying() && (newLength > clientLimitBytes || !hasRoom.test(newLength))) {
      throw CommandErrors.OUT_OF_MEMORY;
    }
    if (isLarge) {
      checkReplicas(newLength);
    }
  }

  /** Returns whether there is enough memory for this many additional bytes. */
  public boolean hasRoom(long bytes) {
    return hasRoom.test(bytes);
  }

  /**
   * Sets the amount of memory that one client may use. Initially there is no limit.
   *
   * @param hasRoom tests whether there is enough memory for an array of the given size
   */
  public void clientLimit(long bytes, LongPredicate hasRoom) {
    clientLimitBytes = bytes;
    this.hasRoom = hasRoom;
  }

  /**
   * Connects the commands to the node's memory account.
   *
   * @param hold receives each change of the running command's temporary memory, in bytes
   * @param journalCopies returns how many copies of a change record the node holds in memory
   */
  public void account(LongConsumer hold, IntSupplier journalCopies) {
    this.hold = hold;
    this.journalCopies = journalCopies;
  }

  /** Sets the test for whether the replicas could allocate as much as the running write. */
  public void replicas(LongPredicate haveRoom) {
    haveReplicasRoom = haveRoom;
  }

  /** Sets how much the earlier commands of the running transaction or script have stored. */
  public void requestGrowth(long bytes) {
    requestGrowthBytes = Math.max(0, bytes);
  }

  /** Throws the {@code OOM} error if a replica, which cannot reject a write, lacks this memory. */
  public void checkReplicas(long bytes) {
    long total = requestGrowthBytes + bytes;
    if (total > UNCHECKED_BYTES && !isReplaying() && !haveReplicasRoom.test(total)) {
      throw new CommandException(
          "OOM the request needs at least "
              + total
              + " bytes, which exceeds the free memory of a replica. Write less at a time, delete keys,"
              + " or give the replica's node a larger heap.");
    }
  }

  void hold(long bytes) {
    hold.accept(bytes);
  }

  public int journalCopies() {
    return journalCopies.getAsInt();
  }

  /** Returns whether the running command is replicated or replayed, and must not be rejected. */
  public boolean isReplaying() {
    return isReplaying.getAsBoolean();
  }

  /** Returns whether the running command may briefly allocate this many bytes. */
  public boolean mayAllocate(long bytes) {
    return bytes <= UNCHECKED_BYTES || isReplaying() || hasRoom(bytes);
  }

  /** Throws the {@code OOM} error unless {@link #mayAllocate} is true. */
  public void checkRoom(long bytes) {
    if (!mayAllocate(bytes)) {
      throw noRoom(bytes);
    }
  }

  /** Returns the error for a command that needs more memory than is free. */
  public static CommandException noRoom(long bytes) {
    return new CommandException(
        "OOM the command needs at least "
            + bytes
            + " bytes, which exceeds the node's free memory for cache_clients. Process less data"
            + " at a time, delete keys, or increase the heap size (-Xmx).");
  }

  /** Returns the total size of all tables that have a {@link TableMemory}. */
  public long tableBytes() {
    return tableBytes;
  }

  void addTableBytes(long bytes) {
    tableBytes += bytes;
  }

  /** Returns an eighth of the entries' share of the heap, of which a client may use a third. */
  long maxTableBytes() {
    return clientLimitBytes / 8 * 3;
  }

  /** Returns {@code hll-sparse-max-bytes}. */
  public long sparseHyperLogLogBytes() {
    return sparseHyperLogLogBytes;
  }

  public void sparseHyperLogLogBytes(long bytes) {
    sparseHyperLogLogBytes = bytes;
  }

  /** Returns {@code hash-max-listpack-entries}. */
  public long maxHashEntries() {
    return maxHashEntries;
  }

  public void maxHashEntries(long fields) {
    maxHashEntries = fields;
  }

  /** Returns {@code hash-max-listpack-value}, in bytes. */
  public long maxHashValue() {
    return maxHashValue;
  }

  public void maxHashValue(long bytes) {
    maxHashValue = bytes;
  }

  /** Returns {@code set-max-intset-entries}. */
  public long maxIntsetEntries() {
    return maxIntsetEntries;
  }

  public void maxIntsetEntries(long members) {
    maxIntsetEntries = members;
  }

  /** Returns {@code zset-max-listpack-entries}. */
  public long maxSortedSetEntries() {
    return maxSortedSetEntries;
  }

  public void maxSortedSetEntries(long members) {
    maxSortedSetEntries = members;
  }

  /** Returns {@code zset-max-listpack-value}, in bytes. */
  public long maxSortedSetValue() {
    return maxSortedSetValue;
  }

  public void maxSortedSetValue(long bytes) {
    maxSortedSetValue = bytes;
  }

  /** Returns {@code stream-node-max-entries}; 0 means no limit. */
  public long streamChunkEntries() {
    return streamChunkEntries;
  }

  public void streamChunkEntries(long entries) {
    streamChunkEntries = entries;
  }

  /** Returns {@code stream-node-max-bytes}; 0 means no limit. */
  public long streamChunkBytes() {
    return streamChunkBytes;
  }

  public void streamChunkBytes(long bytes) {
    streamChunkBytes = bytes;
  }
}
