package dev.trimaran.cache.cluster.replication;

import dev.trimaran.cache.cluster.link.Link;
import dev.trimaran.cache.cluster.model.WireReader;
import dev.trimaran.cache.core.model.LittleEndian;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * The latest units of all virtual nodes in their order, kept once however many copies are behind.
 * They lie in chunks, so a million of them cost the garbage collector nothing.
 */
final class Backlog {

  private static final int CHUNK_BYTES = 256 << 10;

  private record Chunk(long number, byte[] bytes, int[] end) {}

  private final long maxBytes;
  private final ArrayDeque<Chunk> chunks = new ArrayDeque<>();

  /** By virtual node: earlier units belong to a history that this node has left. */
  private final long[] validFrom;

  private long bytes;
  private long nextNumber;

  Backlog(long maxBytes, int vnodes) {
    this.maxBytes = maxBytes;
    validFrom = new long[vnodes];
  }

  long bytes() {
    return bytes;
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

  /** Makes room; a unit that is larger than the backlog empties it, and is not kept. */
  private @Nullable Chunk open(int least) {
    int size = (int) Math.max(least, Math.min(CHUNK_BYTES, maxBytes / 4));
    byte[] spare = null;
    while (!chunks.isEmpty() && bytes + size > maxBytes) {
      spare = chunks.removeFirst().bytes();
      bytes -= spare.length;
    }
    if (size > maxBytes) {
      return null;
    }
    bytes += size;
    chunks.add(
        new Chunk(
            nextNumber++,
            spare != null && spare.length == size ? spare : new byte[size],
            new int[1]));
    return chunks.getLast();
  }

  /** The units of a virtual node so far do not lead to what it holds from now on. */
  void forget(int vnode) {
    Chunk last = chunks.peekLast();
    validFrom[vnode] = last == null ? 0 : position(last, last.end()[0]);
  }

  private static long position(Chunk chunk, int at) {
    return chunk.number() << Integer.SIZE | at;
  }

  /**
   * Sends the units that follow a version, for several virtual nodes in one pass.
   *
   * @param reached by virtual node: the version that the copy has, or 0 for one that needs nothing;
   *     afterwards the last that was sent
   */
  void send(long[] reached, Link to) {
    for (Chunk chunk : chunks) {
      for (int at = 0; at < chunk.end()[0]; ) {
        int length = LittleEndian.getInt(chunk.bytes(), at);
        WireReader unit = new WireReader(chunk.bytes(), at + Integer.BYTES, length);
        unit.small();
        int vnode = unit.small();
        if (reached[vnode] != 0
            && reached[vnode] == unit.fixed()
            && position(chunk, at) >= validFrom[vnode]) {
          reached[vnode] = unit.fixed();
          to.send(chunk.bytes(), at + Integer.BYTES, length);
        }
        at += Integer.BYTES + length;
      }
    }
  }
}
