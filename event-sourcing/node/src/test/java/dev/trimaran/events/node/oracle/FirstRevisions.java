package dev.trimaran.events.node.oracle;

import dev.trimaran.events.core.model.StreamMetadata;
import dev.trimaran.events.core.stream.StreamKey;

/**
 * The first readable revision of each imported stream that has missing revisions.
 *
 * <p>Readers require consecutive revisions, but a source that was scavenged has gaps. A scavenge
 * removes only the start of a stream, although it may leave some of those events on disk. All
 * events before a stream's last gap were therefore already hidden in the source, and this table
 * hides them too, whatever the stream's metadata says later.
 */
final class FirstRevisions {
  private final HeadTable table = new HeadTable();

  public boolean isEmpty() {
    return table.used() == 0;
  }

  /** Records that the revision directly before {@code revision} is missing from a stream. */
  public void set(StreamKey key, long revision) {
    table.set(key, revision, 0);
  }

  /** Returns a stream's limits, with {@code $tb} raised to the first readable revision. */
  public StreamMetadata applyTo(StreamKey key, StreamMetadata limits) {
    int slot = isEmpty() ? -1 : table.find(key);
    return slot < 0 || table.revision(slot) <= limits.truncateBefore()
        ? limits
        : limits.withTruncateBefore(table.revision(slot));
  }
}
