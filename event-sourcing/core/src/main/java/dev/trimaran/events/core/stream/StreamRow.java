package dev.trimaran.events.core.stream;

import dev.trimaran.base.Checks;
import dev.trimaran.base.InvariantViolation;
import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.codec.Decoder;
import dev.trimaran.base.codec.Encoder;
import dev.trimaran.events.core.codec.MetadataJson;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.PlantedBug;
import dev.trimaran.events.core.model.StreamMetadata;
import dev.trimaran.events.core.model.StreamNames;
import dev.trimaran.events.core.model.StreamState;
import dev.trimaran.events.core.table.ChangedRows;
import dev.trimaran.events.core.table.Row;
import dev.trimaran.events.core.table.RowKey;
import dev.trimaran.events.core.table.Rows;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A decoded copy of one stream's row. A deleted stream keeps its row, because its revisions
 * continue.
 *
 * <p>A scavenge point changes no row. Instead, {@link #foldScavenges} is called before each change
 * of a row. The row has been the same at all points since its last change, so it still determines
 * what those points have selected.
 */
public final class StreamRow {

  private static final StreamState.Kind[] KINDS = StreamState.Kind.values();

  private final String name;
  private final RowKey key;

  /** The row as it was last read or written, or null if the table has none. */
  private byte @Nullable [] stored;

  private StreamState state = StreamState.ABSENT;
  private StreamMetadata limits = StreamMetadata.NONE;

  /** The position of the last event other than a tombstone, or -1. */
  private long lastPosition = -1;

  /** The revisions from this one on are in the span of {@link #lastPosition}. */
  private long spanRevision;

  /**
   * The revision after the last gap of an imported stream. Readers require consecutive revisions,
   * but a source that was scavenged has gaps. The events before the last gap were already hidden in
   * the source, so they stay hidden, whatever the stream's metadata says later.
   */
  private long firstRevision;

  /** The number of scavenge points that {@link #scavenged} covers. */
  private long foldedPoints;

  private ScavengedEvents scavenged = ScavengedEvents.NONE;

  private StreamRow(String name, RowKey key) {
    this.name = name;
    this.key = key;
  }

  /** Reads a stream's row. If the table has none, the result describes an absent stream. */
  public static <X extends Exception> StreamRow read(String name, RowKeys keys, Rows<X> rows)
      throws X {
    var row = new StreamRow(name, keys.stream(name));
    row.refresh(rows);
    return row;
  }

  /** Replaces this copy with the stream's row in {@code rows}, if there is one. */
  public <X extends Exception> void refresh(Rows<X> rows) throws X {
    Row row = rows.seek(key, Direction.FORWARDS);
    if (row != null && !Arrays.equals(row.value(), stored)) {
      stored = row.value();
      try {
        decode(new Decoder(ByteBuffer.wrap(row.value())));
      } catch (DecodeException e) {
        throw new InvariantViolation("a row with a valid checksum is malformed: " + e.getMessage());
      }
    }
  }

  public String name() {
    return name;
  }

  public StreamKey hash() {
    return new StreamKey(key.high(), key.low());
  }

  /** Returns whether the table has this row. */
  public boolean isStored() {
    return stored != null;
  }

  public StreamState state() {
    return state;
  }

  /** Returns the state of a metadata stream, which ends with the stream that it describes. */
  public StreamState stateAsMetadataOf(StreamRow described) {
    return described.state.kind() == StreamState.Kind.TOMBSTONED ? described.state : state;
  }

  /** Returns the limits that determine which events readers see. */
  public StreamMetadata visibleLimits() {
    return firstRevision > limits.truncateBefore()
        ? limits.withTruncateBefore(firstRevision)
        : retention();
  }

  private StreamMetadata retention() {
    return StreamNames.isMetadata(name) ? StreamMetadata.OF_METADATA : limits;
  }

  /** The stream's last event in a span. */
  public record SpanEnd(long revision, long position) {}

  /** Returns the stream's last event in the span that has a revision. */
  public <X extends Exception> SpanEnd spanEnd(long revision, RowKeys keys, Rows<X> rows) throws X {
    Row end =
        revision < spanRevision
            ? rows.seek(keys.spanEnd(name, revision), Direction.FORWARDS)
            : null;
    return end == null
        ? new SpanEnd(state.revision(), lastPosition)
        : new SpanEnd(end.key().number(), end.position());
  }

  /** Returns the events that scavenges have selected. Obtain {@code points} before the row. */
  public ScavengedEvents scavenged(Scavenges points) {
    return foldedPoints >= points.count()
        ? scavenged
        : scavenged.withHidden(state, retention(), points.maxMillisFrom(foldedPoints));
  }

  // ---- changes

  /** Records what the scavenge points since the last change have selected. */
  public void foldScavenges(Scavenges points, Set<PlantedBug> bugs) {
    if (!bugs.contains(PlantedBug.EARLIER_SCAVENGES_FORGOTTEN)) {
      scavenged = scavenged(points);
    }
    foldedPoints = points.count();
  }

  /**
   * Records an event. If the stream was soft-deleted, the event revives it, but its earlier events
   * stay hidden. This also applies to a stream that was soft-deleted before it had any events.
   */
  public void append(long revision, long position, RowKeys keys, ChangedRows changed) {
    long last = state.revision();
    Checks.that(revision > last, "revisions must increase", revision, last);
    if (revision > last + 1 && !StreamNames.isMetadata(name)) {
      firstRevision = revision;
    }
    if (limits.truncateBefore() == StreamMetadata.DELETED) {
      limits = limits.withTruncateBefore(last + 1);
    }
    if (lastPosition >= 0 && lastPosition < keys.spanStart(position)) {
      changed.put(Row.ofPosition(keys.spanEnd(name, last), lastPosition));
      spanRevision = revision;
    }
    lastPosition = position;
    state = new StreamState(StreamState.Kind.LIVE, revision);
  }

  /** Records that the stream was permanently deleted. */
  public void tombstone() {
    state = new StreamState(StreamState.Kind.TOMBSTONED, ExpectedRevision.TOMBSTONE);
  }

  /** Records new metadata, which may soft-delete the stream or restore it. */
  public void describe(byte[] json) {
    if (state.kind() == StreamState.Kind.TOMBSTONED) {
      return;
    }
    limits = MetadataJson.read(json);
    if (state.revision() >= 0) {
      boolean isDeleted = limits.truncateBefore() == StreamMetadata.DELETED;
      state =
          new StreamState(
              isDeleted ? StreamState.Kind.SOFT_DELETED : StreamState.Kind.LIVE, state.revision());
    }
  }

  /** Implements {@link PlantedBug#DELETIONS_FORGOTTEN} for a checkpoint at a position. */
  public void forgetDeletionBefore(long position) {
    if (lastPosition >= 0 && lastPosition < position) {
      state = new StreamState(StreamState.Kind.LIVE, state.revision());
    }
  }

  /** Writes this copy to the table. The row of a stream that never hid an event ends early. */
  public void store(ChangedRows changed) {
    Encoder out = new Encoder(48).u8(state.kind().ordinal()).varint(state.revision() + 1);
    out.varint(lastPosition + 1).varint(spanRevision).varint(foldedPoints);
    if (!limits.equals(StreamMetadata.NONE)
        || firstRevision > 0
        || !scavenged.equals(ScavengedEvents.NONE)) {
      out.varint(limits.maxCount()).varint(limits.maxAgeSeconds()).varint(limits.truncateBefore());
      scavenged.encode(out.varint(firstRevision));
    }
    stored = out.copy();
    changed.put(new Row(key, stored));
  }

  private void decode(Decoder in) throws DecodeException {

    state = new StreamState(KINDS[in.u8()], in.varint() - 1);
    lastPosition = in.varint() - 1;
    spanRevision = in.varint();
    foldedPoints = in.varint();
    boolean hasMore = in.remaining() > 0;
    limits =
        hasMore ? new StreamMetadata(in.varint(), in.varint(), in.varint()) : StreamMetadata.NONE;
    firstRevision = hasMore ? in.varint() : 0;
    scavenged = hasMore ? ScavengedEvents.decode(in) : ScavengedEvents.NONE;
    in.end();
  }
}
