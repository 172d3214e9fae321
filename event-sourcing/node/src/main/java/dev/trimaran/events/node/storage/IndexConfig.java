package dev.trimaran.events.node.storage;

import dev.trimaran.base.Checks;
import dev.trimaran.events.core.index.Hashes;
import dev.trimaran.events.core.index.Segment;
import java.util.function.ToLongFunction;

/**
 * The configuration of the index.
 *
 * @param identity a number that identifies the log; index files that belong to another log are
 *     rejected
 * @param segmentEvents the number of events in a full segment; files with a different size are
 *     rejected and rebuilt
 * @param cacheBytes the maximum size of the block cache
 * @param openFiles the maximum number of open files, each of which uses up to two file descriptors
 * @param recentBytes the maximum size of the cache of recent commands, which serves subscribers
 *     that have caught up
 * @param hash the hash function for stream names, which is part of the file format
 */
public record IndexConfig(
    long identity,
    int segmentEvents,
    int cacheBytes,
    int openFiles,
    long recentBytes,
    ToLongFunction<String> hash) {

  public IndexConfig {
    Checks.argument(
        segmentEvents > 0 && segmentEvents <= Segment.MAX_EVENTS,
        "segmentEvents must be between 1 and 65,536");
    Checks.argument(cacheBytes >= 0, "cacheBytes must not be negative");
    Checks.argument(openFiles > 0, "openFiles must be positive");
    Checks.argument(recentBytes >= 0, "recentBytes must not be negative");
  }

  /**
   * Returns the defaults: 65,536 events per segment, a 16 MiB block cache, 1,024 open files, and 64
   * MiB of recent commands.
   */
  public static IndexConfig of(long identity) {
    return new IndexConfig(identity, Segment.MAX_EVENTS, 16 << 20, 1024, 64L << 20, Hashes::stream);
  }
}
