package dev.trimaran.events.core.stream;

import dev.trimaran.base.Checks;
import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.codec.Decoder;
import dev.trimaran.base.codec.Encoder;
import dev.trimaran.events.core.codec.MetadataJson;
import dev.trimaran.events.core.model.CheckpointPiece;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.PlantedBug;
import dev.trimaran.events.core.model.StreamMetadata;
import dev.trimaran.events.core.model.StreamState;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;

/**
 * The heads of all streams, keyed by the hash of the stream name. A <em>head</em> consists of the
 * stream's last revision, its deletion state and its retention limits. The table is split into
 * partitions that are resized independently, so that resizing never delays a command for long.
 */
public final class StreamHeads {

  /** The memory of a stream. Its metadata stream is a second stream. */
  public static final int STREAM_BYTES = HeadTable.STREAM_BYTES;

  /**
   * The memory that is set aside for the scavenge of a stream that has metadata or a tombstone. It
   * is counted in advance, so that a full store can be scavenged.
   */
  public static final int SCAVENGE_BYTES = 2 * STREAM_BYTES;

  /** The memory of a stream's retention limits. */
  public static final int METADATA_BYTES = 52 + SCAVENGE_BYTES;

  /** The maximum memory that a write to a stream copies while a checkpoint shares the table. */
  public static final int COPIED_BYTES = HeadTable.PAGE_BYTES;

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

  private long tombstones;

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
    tombstones++;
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

  /** Decodes the output of {@link ScavengedEvents#encode}. */
  public ScavengedEvents scavenged(ByteBuffer encoded) throws DecodeException {
    return ScavengedEvents.decode(hash, encoded);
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

  /** Returns an upper bound for the memory of the heads, including that of their scavenge. */
  public long heapBytes() {
    return (long) PARTITION_COUNT * HeadTable.PAGE_BYTES
        + count * STREAM_BYTES
        + (long) metadata.size() * METADATA_BYTES
        + tombstones * SCAVENGE_BYTES;
  }

  public boolean contains(StreamKey key) {
    return part(key).find(key) >= 0;
  }

  // ---- checkpoint

  /** Takes a snapshot of the heads, called a checkpoint, as a sequence of pieces. */
  public Iterator<CheckpointPiece> checkpoint() {
    return checkpoint(Set.of());
  }

  /** Captures a checkpoint with deliberate bugs, which the tests must detect. */
  public Iterator<CheckpointPiece> checkpoint(Set<PlantedBug> bugs) {
    long droppedBits = bugs.contains(PlantedBug.DELETIONS_FORGOTTEN) ? KIND_MASK : 0;
    List<StreamMetadata> described = List.copyOf(metadata);
    ArrayDeque<CheckpointPiece> pieces = new ArrayDeque<>();
    pieces.add(new CheckpointPiece(1, unused -> encode(described)));
    for (HeadTable part : parts) {
      pieces.add(encode(part.copy(), droppedBits));
    }
    return new Iterator<>() {
      @Override
      public boolean hasNext() {
        return !pieces.isEmpty();
      }

      @Override
      public CheckpointPiece next() {
        return pieces.remove(); // Removal lets the pages that have been replaced become garbage.
      }
    };
  }

  private static ByteBuffer encode(List<StreamMetadata> described) {
    var out = new Encoder(16 + 12 * described.size());
    out.varint(described.size());
    for (StreamMetadata entry : described) {
      out.varint(entry.maxCount()).varint(entry.maxAgeSeconds()).varint(entry.truncateBefore());
    }
    return out.toBuffer();
  }

  private static CheckpointPiece encode(HeadTable table, long droppedBits) {
    return table.encode((out, slot) -> {
      long kept = table.state(slot) & ~droppedBits | droppedBits & StreamState.Kind.LIVE.ordinal();
      out.varint(table.revision(slot) + 1).varint(kept);
    });
  }

  /** Returns the number of pieces in a {@link #checkpoint}. */
  public static int pieces() {
    return PARTITION_COUNT + 1;
  }

  /**
   * Loads one piece of a checkpoint. Pieces must be loaded in order, into an empty table.
   *
   * @param piece the index of the piece
   */
  public void restore(int piece, ByteBuffer encoded) throws DecodeException {
    var in = new Decoder(encoded);
    if (piece == 0) {
      metadata.clear();
      for (int remaining = in.count(3); remaining > 0; remaining--) {
        metadata.add(new StreamMetadata(in.varint(), in.varint(), in.varint()));
      }
    } else {
      int streams = in.count(18);
      var part = new HeadTable(streams);
      for (int i = 0; i < streams; i++) {
        var key = new StreamKey(in.i64(), in.i64());
        long revision = in.varint() - 1;
        part.set(key, revision, in.varint());
        if (revision == ExpectedRevision.TOMBSTONE) {
          tombstones++;
        }
      }
      parts[piece - 1] = part;
      count += part.used();
    }
    in.end();
  }
}
