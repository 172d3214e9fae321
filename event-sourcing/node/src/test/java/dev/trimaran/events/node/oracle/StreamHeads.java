package dev.trimaran.events.node.oracle;

import dev.trimaran.base.Checks;
import dev.trimaran.events.core.codec.MetadataJson;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.StreamMetadata;
import dev.trimaran.events.core.model.StreamState;
import dev.trimaran.events.core.stream.NameHash;
import dev.trimaran.events.core.stream.StreamKey;
import java.util.ArrayList;
import java.util.List;

/**
 * The heads of all streams, keyed by the hash of the stream name. A <em>head</em> consists of the
 * stream's last revision, its deletion state and its retention limits. The table is split into
 * partitions that are resized independently, so that resizing never delays a command for long.
 */
final class StreamHeads {

  private static final int PARTITION_COUNT = 256;
  private static final long KIND_MASK = 3;

  /** The flag that marks a metadata stream. */
  private static final long METADATA_FLAG = 4;

  /**
   * The bit offset of the metadata reference within the {@code long} that holds a stream's state.
   * The reference is a 1-based index into {@link #metadata}, or 0 if the stream has no metadata.
   */
  private static final int NUMBER_SHIFT = 3;

  private static final StreamState.Kind[] KINDS = StreamState.Kind.values();

  private final HeadTable[] parts = new HeadTable[PARTITION_COUNT];
  private final NameHash hash;
  private final List<StreamMetadata> metadata = new ArrayList<>();

  /** The number of used slots in all partitions. */
  private long count;

  public StreamHeads(NameHash hash) {
    this.hash = hash;
    for (int i = 0; i < PARTITION_COUNT; i++) {
      parts[i] = new HeadTable();
    }
  }

  /** Returns the key that identifies a stream in this table. */
  public StreamKey key(String name) {
    return hash.hash(name);
  }

  private HeadTable part(StreamKey key) {
    return parts[(int) (key.high() >>> 56)];
  }

  /** Returns the state of a stream. */
  public StreamState state(StreamKey key) {
    HeadTable part = part(key);
    int slot = part.find(key);
    return slot < 0
        ? StreamState.ABSENT
        : new StreamState(KINDS[(int) (part.state(slot) & KIND_MASK)], part.revision(slot));
  }

  /** Returns the limits in a stream's metadata. */
  public StreamMetadata metadata(StreamKey key) {
    HeadTable part = part(key);
    int slot = part.find(key);
    long number = slot < 0 ? 0 : part.state(slot) >>> NUMBER_SHIFT;
    return number == 0 ? StreamMetadata.NONE : metadata.get((int) number - 1);
  }

  /**
   * Records an append. If the stream was soft-deleted, the append revives it, but its earlier
   * events stay hidden. This also applies to a stream that was soft-deleted before it had any
   * events.
   *
   * @param last the revision of the last appended event
   */
  public void recordAppend(StreamKey key, long last) {
    StreamState before = state(key);
    Checks.that(last > before.revision(), "revisions must increase", last, before.revision());
    StreamMetadata limits = metadata(key);
    if (limits.truncateBefore() == StreamMetadata.DELETED) {
      setMetadata(key, limits.withTruncateBefore(before.revision() + 1));
    }
    set(key, StreamState.Kind.LIVE, last);
  }

  /** Records that a stream was tombstoned (permanently deleted). */
  public void recordTombstone(StreamKey key) {

    set(key, StreamState.Kind.TOMBSTONED, ExpectedRevision.TOMBSTONE);
  }

  /** Records new metadata for a stream, which may soft-delete the stream or restore it. */
  public void described(StreamKey key, byte[] json) {
    StreamState before = state(key);
    if (before.kind() == StreamState.Kind.TOMBSTONED) {
      return;
    }
    StreamMetadata newMetadata = MetadataJson.read(json);
    setMetadata(key, newMetadata);
    boolean deleted =
        newMetadata.truncateBefore() == StreamMetadata.DELETED && before.revision() >= 0;
    StreamState.Kind kind =
        deleted
            ? StreamState.Kind.SOFT_DELETED
            : before.revision() < 0 ? StreamState.Kind.ABSENT : StreamState.Kind.LIVE;
    set(key, kind, before.revision());
  }

  private void setMetadata(StreamKey key, StreamMetadata newMetadata) {
    HeadTable part = part(key);
    int slot = part.find(key);
    long state = slot < 0 ? StreamState.Kind.ABSENT.ordinal() : part.state(slot);
    long revision = slot < 0 ? -1 : part.revision(slot);
    long number = state >>> NUMBER_SHIFT;
    if (number > 0) {
      metadata.set((int) number - 1, newMetadata);
      return;
    }
    metadata.add(newMetadata);
    if (slot < 0) {
      count++;
    }
    part.set(
        key,
        revision,
        (long) metadata.size() << NUMBER_SHIFT | state & (KIND_MASK | METADATA_FLAG));
  }

  private void set(StreamKey key, StreamState.Kind kind, long revision) {
    HeadTable part = part(key);
    int slot = part.find(key);
    long rest = slot < 0 ? 0 : part.state(slot) & ~KIND_MASK;
    if (slot < 0) {
      count++;
    }
    part.set(key, revision, rest | kind.ordinal());
  }

  /** Marks a stream as a metadata stream, in which only the last event is visible. */
  public void markAsMetadataStream(StreamKey key) {
    HeadTable part = part(key);
    int slot = part.find(key);
    if (slot >= 0 && (part.state(slot) & METADATA_FLAG) == 0) {
      part.set(key, part.revision(slot), part.state(slot) | METADATA_FLAG);
    }
  }

  // ---- scavenging

  /**
   * Returns an empty set of removed events, for use before the first scavenge (cleanup of deleted
   * events).
   */
  public ScavengedEvents scavenged() {
    return ScavengedEvents.none(hash);
  }

  /**
   * Computes the set of events that a new scavenge removes from disk: the previously removed
   * events, plus all events that are currently hidden from readers. The last event of a stream that
   * has not been deleted is always retained, even if it is hidden.
   *
   * @param nowMillis the time at which {@code $maxAge} is evaluated, in milliseconds since 1970
   */
  public ScavengedEvents scavenge(ScavengedEvents before, long nowMillis) {
    ScavengedEvents removed = before.copy();
    for (HeadTable part : parts) {
      for (int slot = part.next(0); slot >= 0; slot = part.next(slot + HeadTable.LONGS_PER_SLOT)) {
        long state = part.state(slot);
        long last = part.revision(slot);
        switch (KINDS[(int) (state & KIND_MASK)]) {
          case ABSENT -> {}
          case TOMBSTONED -> removed.removeAll(part.key(slot));
          case SOFT_DELETED -> removed.removeBefore(part.key(slot), last + 1);
          case LIVE -> {
            if ((state & METADATA_FLAG) != 0) {
              removed.removeBefore(part.key(slot), last);
            } else if (state >>> NUMBER_SHIFT != 0) {
              StreamMetadata limits = metadata.get((int) (state >>> NUMBER_SHIFT) - 1);
              limit(removed, part.key(slot), limits, last, nowMillis);
            }
          }
        }
      }
    }
    return removed;
  }

  private static void limit(
      ScavengedEvents removed, StreamKey key, StreamMetadata limits, long last, long nowMillis) {
    removed.removeBefore(key, Math.min(limits.first(last), last));
    long seconds = limits.maxAgeSeconds();
    if (seconds > 0 && seconds <= nowMillis / 1000 && last > 0) {
      removed.aged(key, nowMillis - seconds * 1000, last);
    }
  }

  /** Returns the number of known streams, including deleted streams. */
  public long count() {
    return count;
  }
}
