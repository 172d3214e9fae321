package dev.trimaran.events.core.stream;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.codec.Decoder;
import dev.trimaran.events.core.model.CheckpointPiece;
import dev.trimaran.events.core.model.StreamMetadata;

/**
 * The first readable revision of each imported stream that has missing revisions.
 *
 * <p>Readers require consecutive revisions, but a source that was scavenged has gaps. A scavenge
 * removes only the start of a stream, although it may leave some of those events on disk. All
 * events before a stream's last gap were therefore already hidden in the source, and this table
 * hides them too, whatever the stream's metadata says later.
 */
public final class FirstRevisions {
  private final HeadTable table = new HeadTable();

  /** Returns the memory that the table needs while it grows. */
  public long heapBytes() {
    return 2L * table.used() * HeadTable.STREAM_BYTES;
  }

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

  /** Captures the number of streams, followed by the key and the first revision of each stream. */
  public CheckpointPiece checkpoint() {
    HeadTable frozen = table.copy();
    return frozen.encode((out, slot) -> out.varint(frozen.revision(slot)));
  }

  /** Adds the streams of a {@link #checkpoint}. */
  public void restore(Decoder in) throws DecodeException {
    for (int remaining = in.count(17); remaining > 0; remaining--) {
      set(new StreamKey(in.i64(), in.i64()), in.varint());
    }
  }
}
