package dev.trimaran.cache.cluster.replication;

import dev.trimaran.base.memory.HeapSizes;
import dev.trimaran.cache.cluster.link.Link;
import dev.trimaran.cache.cluster.model.WireReader;
import dev.trimaran.cache.core.model.LittleEndian;
import dev.trimaran.cache.core.model.Slots;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * The latest units of all shards, in order. Each is kept once, however many replicas are behind.
 * Units are packed into chunks, so that they cause no work for the garbage collector.
 */
final class Backlog {

  /** Leaves room for the array header, so that four chunks fit into a heap region of 1 MiB. */
  private static final int CHUNK_BYTES = (256 << 10) - 64;

  private record Chunk(long number, byte[] bytes, int[] end) {}

  private long maxBytes;
  private final ArrayDeque<Chunk> chunks = new ArrayDeque<>();

  /** For each shard, the position before which its units must not be sent. */
  private final long[] validFrom = new long[Slots.SHARDED];

  private long bytes;
  private long nextNumber;

  Backlog(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  long bytes() {
    return bytes;
  }

  /** Changes the maximum size, and discards the oldest units that no longer fit. */
  void limit(long newMaxBytes) {
    maxBytes = newMaxBytes;
    while (bytes > maxBytes) {
      bytes -= heapBytes(chunks.removeFirst().bytes().length);
    }
  }

  private static long heapBytes(int size) {
    return size <= CHUNK_BYTES ? size : HeapSizes.ofArray(size);
  }

  void add(byte[] unit, int offset, int length) {
    int size = Integer.BYTES + length;
    Chunk last = chunks.peekLast();
    if (last == null || last.bytes().length - last.end()[0] < size) {
      last = open(size);
    }
    if (last != null) {
      int at = last.end()[0];
      LittleEndian.putInt(last.bytes(), at, length);
      System.arraycopy(unit, offset, last.bytes(), at + Integer.BYTES, length);
      last.end()[0] += size;
    }
  }

  /** Adds a chunk. A unit that is larger than the backlog empties it and is not kept. */
  private @Nullable Chunk open(int minBytes) {
    int size = (int) Math.max(minBytes, Math.min(CHUNK_BYTES, maxBytes / 4));
    byte[] spare = null;
    while (!chunks.isEmpty() && bytes + heapBytes(size) > maxBytes) {
      spare = chunks.removeFirst().bytes();
      bytes -= heapBytes(spare.length);
    }
    if (heapBytes(size) > maxBytes) {
      return null;
    }
    bytes += heapBytes(size);
    chunks.add(
        new Chunk(
            nextNumber++,
            spare != null && spare.length == size ? spare : new byte[size],
            new int[1]));
    return chunks.getLast();
  }

  /** Invalidates the units of a shard, because they do not lead to its current entries. */
  void forget(int shard) {
    Chunk last = chunks.peekLast();
    validFrom[shard] = last == null ? 0 : position(last, last.end()[0]);
  }

  private static long position(Chunk chunk, int at) {
    return chunk.number() << Integer.SIZE | at;
  }

  /**
   * Sends the units that follow a version, for several shards in one pass.
   *
   * @param reached for each shard, the replica's last version, or 0 if it needs nothing; updated to
   *     the last version sent
   */
  void send(long[] reached, Link to) {
    for (Chunk chunk : chunks) {
      for (int at = 0; at < chunk.end()[0]; ) {
        int length = LittleEndian.getInt(chunk.bytes(), at);
        WireReader unit = new WireReader(chunk.bytes(), at + Integer.BYTES, length);
        unit.small();
        int shard = unit.small();
        if (reached[shard] != 0
            && reached[shard] == unit.fixed()
            && position(chunk, at) >= validFrom[shard]) {
          reached[shard] = unit.fixed();
          to.send(chunk.bytes(), at + Integer.BYTES, length);
        }
        at += Integer.BYTES + length;
      }
    }
  }
}
