package dev.trimaran.events.node.storage;

import dev.trimaran.base.Checks;
import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.events.core.index.Hashes;
import dev.trimaran.events.core.index.Segment;
import java.util.function.ToLongFunction;

/**
 * The configuration of the index and the table.
 *
 * @param identity a number that identifies the log; index files that belong to another log are
 *     rejected
 * @param segmentEvents the maximum number of events in a segment; an index with another maximum is
 *     rebuilt
 * @param cacheBytes the maximum size of the block cache
 * @param openFiles the maximum number of open files, each of which uses up to two file descriptors
 * @param recentBytes the maximum size of the cache of recent commands, which serves subscribers
 *     that have caught up
 * @param hash the hash function for stream names, which is part of the file format
 * @param bufferBytes the maximum memory of the changed rows that are flushed together
 */
public record IndexConfig(
    long identity,
    int segmentEvents,
    int cacheBytes,
    int openFiles,
    long recentBytes,
    ToLongFunction<String> hash,
    int bufferBytes) {

  private static final int MIN_BUFFER_BYTES = 256 << 10;

  public IndexConfig {
    Checks.argument(
        segmentEvents > 0 && segmentEvents <= Segment.MAX_EVENTS,
        "segmentEvents must be between 1 and 65,536");
    Checks.argument(cacheBytes >= 0, "cacheBytes must not be negative");
    Checks.argument(openFiles > 0, "openFiles must be positive");
    Checks.argument(recentBytes >= 0, "recentBytes must not be negative");
    Checks.argument(bufferBytes > 0, "bufferBytes must be positive");
  }

  /**
   * Returns the defaults: 65,536 events per segment, a 64 MiB block cache, 1,024 open files, 64 MiB
   * of recent commands, and 8 MiB of changed rows.
   */
  public static IndexConfig of(long identity) {
    return new IndexConfig(
        identity, Segment.MAX_EVENTS, 64 << 20, 1024, 64L << 20, Hashes::stream, 8 << 20);
  }

  /** Returns {@link #bufferBytes}, reduced to fit a small heap. */
  public int bufferBytes(MemoryAccount account) {
    return (int) Math.min(bufferBytes, Math.max(MIN_BUFFER_BYTES, account.plan().eventBytes() / 8));
  }
}
