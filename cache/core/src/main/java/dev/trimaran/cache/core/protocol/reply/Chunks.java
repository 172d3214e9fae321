package dev.trimaran.cache.core.protocol.reply;

import dev.trimaran.cache.core.model.LittleEndian;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The immutable chunks of all unsent replies of a node. Chunks with equal contents exist once, so a
 * message for many recipients is shared regardless of the command or the node that produced it.
 *
 * <p>Finding an equal chunk costs a pass over its bytes. A reply therefore uses a private array as
 * long as that array and the total of all such arrays are small.
 */
public final class Chunks {

  /** The memory of one reference in a list that grows by doubling. */
  private static final int REFERENCE_BYTES = 8;

  /** The memory of a chunk's objects and of its entry in {@link #byHash}. */
  private static final int OVERHEAD_BYTES = 120;

  private static final long HASH_MULTIPLIER = 0x9E3779B97F4A7C15L;

  /** A part of one or more replies. Each holder must release it once. */
  public final class Chunk {
    private final byte[] bytes;
    private final long hash;
    private int holders;

    private Chunk(byte[] bytes, long hash) {
      this.bytes = bytes;
      this.hash = hash;
    }

    /** Returns the contents, which must not be modified. */
    public byte[] bytes() {
      return bytes;
    }

    public void release() {
      holders--;
      count(-REFERENCE_BYTES);
      if (holders == 0) {
        byHash.remove(hash, this);
        count(-OVERHEAD_BYTES - ClientBudget.arrayBytes(bytes.length));
      }
    }
  }

  private final ClientBudget budget;
  private final long maxPrivateBytes;
  private final Map<Long, Chunk> byHash = new HashMap<>();
  private long usedBytes;
  private long privateBytes;

  /**
   * Creates an empty set of chunks.
   *
   * @param maxPrivateBytes the total size of private arrays from which replies use chunks instead
   */
  public Chunks(ClientBudget budget, long maxPrivateBytes) {
    this.budget = budget;
    this.maxPrivateBytes = maxPrivateBytes;
  }

  /** Returns the memory of all chunks. */
  public long usedBytes() {
    return usedBytes;
  }

  ClientBudget budget() {
    return budget;
  }

  boolean allowsPrivateArrays() {
    return privateBytes < maxPrivateBytes;
  }

  void countPrivate(long bytes) {
    privateBytes += bytes;
    budget.add(bytes);
  }

  /** Returns a chunk with the given contents, or null if {@code hasRoom} denies its memory. */
  @Nullable Chunk acquire(byte[] array, int from, int to, LongPredicate hasRoom) {
    long hash = hash(array, from, to);
    Chunk chunk = byHash.get(hash);
    if (chunk == null || !Arrays.equals(chunk.bytes, 0, chunk.bytes.length, array, from, to)) {
      if (!hasRoom.test((long) OVERHEAD_BYTES + to - from)) {
        return null;
      }
      chunk = new Chunk(Arrays.copyOfRange(array, from, to), hash);
      byHash.put(hash, chunk);
      count(OVERHEAD_BYTES + ClientBudget.arrayBytes(chunk.bytes.length));
    } else if (budget.isTight() && !budget.hasRoomForSmall(REFERENCE_BYTES)) {
      // The test can disconnect the chunk's other holders, so it must not run on a free chunk.
      hold(chunk);
      if (hasRoom.test(REFERENCE_BYTES)) {
        return chunk;
      }
      chunk.release();
      return null;
    }
    hold(chunk);
    return chunk;
  }

  private void hold(Chunk chunk) {
    chunk.holders++;
    count(REFERENCE_BYTES);
  }

  private void count(long bytes) {
    usedBytes += bytes;
    budget.add(bytes);
  }

  private static long hash(byte[] array, int from, int to) {
    long hash = to - from;
    int at = from;
    for (; at <= to - Long.BYTES; at += Long.BYTES) {
      hash = Long.rotateLeft(hash, 29) * HASH_MULTIPLIER + LittleEndian.getLong(array, at);
    }
    for (; at < to; at++) {
      hash = hash * HASH_MULTIPLIER + array[at];
    }
    return hash;
  }
}
