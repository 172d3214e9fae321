package dev.trimaran.events.node.storage;

import dev.trimaran.base.Checks;
import dev.trimaran.events.core.index.Hashes;
import dev.trimaran.events.core.index.Segment;
import java.util.function.ToLongFunction;

/**
 * The configuration of the index.
 *
 * @param identity of the log; files of another log are refused
 * @param segmentEvents events of a full segment; files of another size are refused and written
 *     again
 * @param cacheBytes the memory for blocks of files
 * @param openFiles the most open files; each takes up to two descriptors
 * @param recentBytes the memory for the latest commands, which live subscribers read
 * @param hash of the names of streams; it is part of the file format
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

  /** Segments of 65,536 events, 16 MiB of blocks, 1,024 files, 64 MiB of commands. */
  public static IndexConfig of(long identity) {
    return new IndexConfig(identity, Segment.MAX_EVENTS, 16 << 20, 1024, 64L << 20, Hashes::stream);
  }
}
