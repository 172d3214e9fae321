package dev.trimaran.raft.kv.mvcc;

import dev.trimaran.base.Checks;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * All versions that have not been compacted, in revision order. The log stores one reference (4 to
 * 8 bytes) per version. Only the thread that applies commands writes to the log, but any thread may
 * read the log up to {@link #end}.
 */
final class RevisionLog {

  private static final int CHUNK_SIZE = 4096;

  /**
   * The fixed-size arrays (chunks) that store the log, starting with the chunk that contains {@link
   * #start}. When the array of chunks must be resized, a new instance of this record replaces the
   * old one.
   */
  private record Chunks(long first, @Nullable Version[][] arrays) {}

  private volatile Chunks chunks = new Chunks(0, new Version[1][CHUNK_SIZE]);
  private volatile long start;
  private volatile long end;

  void append(Version version) {
    long at = end;
    Chunks current = chunks;
    int chunk = Math.toIntExact(at / CHUNK_SIZE - current.first);
    if (chunk == current.arrays.length) {
      @Nullable Version[][] grown = java.util.Arrays.copyOf(current.arrays, Math.max(4, chunk * 2));
      for (int i = chunk; i < grown.length; i++) {
        grown[i] = new Version[0];
      }
      current = new Chunks(current.first, grown);
    }
    if (current.arrays[chunk].length == 0) {
      current.arrays[chunk] = new Version[CHUNK_SIZE];
    }
    current.arrays[chunk][(int) (at % CHUNK_SIZE)] = version;
    chunks = current;
    end = at + 1;
  }

  /** Returns the position of the oldest retained version. */
  long start() {
    return start;
  }

  /** Returns the position after the newest version. */
  long end() {
    return end;
  }

  Version get(long position) {
    Chunks current = chunks;
    Version version =
        current
            .arrays[(int) (position / CHUNK_SIZE - current.first)][(int) (position % CHUNK_SIZE)];
    return Objects.requireNonNull(version, "the position must be inside the log");
  }

  /** Returns the first position whose revision is at least {@code revision}. */
  long firstFrom(long revision) {
    long low = start;
    long high = end;
    while (low < high) {
      long middle = (low + high) >>> 1;
      if (get(middle).modRevision() < revision) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /** Discards the versions before {@code position}. */
  void dropBefore(long position) {
    Checks.that(position >= start && position <= end, "the new start must be within the log");
    Chunks current = chunks;
    // The first remaining chunk would otherwise keep up to CHUNK_SIZE discarded values alive.
    for (long at = Math.max(start, position - position % CHUNK_SIZE); at < position; at++) {
      current.arrays[(int) (at / CHUNK_SIZE - current.first)][(int) (at % CHUNK_SIZE)] = null;
    }
    start = position;
    int droppedChunks =
        Math.toIntExact(Math.min(position / CHUNK_SIZE, end / CHUNK_SIZE) - current.first);
    if (droppedChunks > 0) {
      int remaining = current.arrays.length - droppedChunks;
      @Nullable Version[][] rest = new Version[Math.max(1, remaining)][];
      for (int i = 0; i < rest.length; i++) {
        rest[i] = i < remaining ? current.arrays[droppedChunks + i] : new Version[0];
      }
      chunks = new Chunks(current.first + droppedChunks, rest);
    }
  }
}
