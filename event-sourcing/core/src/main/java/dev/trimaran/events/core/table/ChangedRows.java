package dev.trimaran.events.core.table;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.codec.Decoder;
import dev.trimaran.base.codec.Encoder;
import dev.trimaran.events.core.model.CheckpointPiece;
import dev.trimaran.events.core.model.Direction;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rows that have changed since a flush. Several threads may read them while nobody writes. */
public final class ChangedRows implements Rows<RuntimeException> {

  /** The usual memory of a row: its key, its entry in a map and a small value. */
  public static final int ROW_BYTES = 112;

  private static final int ROWS_PER_PART = 512;

  /** The rows with the number 0. They include the heads of streams, which every request needs. */
  private final Map<RowKey, byte[]> first = new HashMap<>();

  private final TreeMap<RowKey, byte[]> others = new TreeMap<>();

  public void put(Row row) {
    (row.key().number() == 0 ? first : others).put(row.key(), row.value());
  }

  public long heapBytes() {
    return ((long) first.size() + others.size()) * ROW_BYTES;
  }

  @Override
  public @Nullable Row seek(RowKey key, Direction direction) {
    Row exact = key.number() == 0 ? firstRow(key) : null;
    if (exact != null) {
      return exact;
    }
    boolean isForward = direction == Direction.FORWARDS;
    Map.Entry<RowKey, byte[]> found = isForward ? others.ceilingEntry(key) : others.floorEntry(key);
    if (found != null && found.getKey().hasSameName(key)) {
      return row(found);
    }
    return isForward ? null : firstRow(key.withNumber(0));
  }

  private @Nullable Row firstRow(RowKey key) {
    byte[] value = first.get(key);
    return value == null ? null : new Row(key, value);
  }

  private Stream<Map.Entry<RowKey, byte[]>> entries() {
    return Stream.concat(others.entrySet().stream(), first.entrySet().stream());
  }

  private static Row row(Map.Entry<RowKey, byte[]> entry) {
    return new Row(entry.getKey(), entry.getValue());
  }

  /** Returns all rows, which must not change afterward. */
  public <X extends Exception> RowCursor<X> cursor() {
    Iterator<Map.Entry<RowKey, byte[]>> entries =
        entries().sorted(Map.Entry.comparingByKey()).iterator();
    return () -> entries.hasNext() ? row(entries.next()) : null;
  }

  /** Captures the current rows. */
  public CheckpointPiece checkpoint() {
    List<Row> captured = entries().map(ChangedRows::row).toList();
    return new CheckpointPiece(
        Math.ceilDiv(captured.size(), ROWS_PER_PART),
        part -> encode(captured, part * ROWS_PER_PART));
  }

  private static ByteBuffer encode(List<Row> captured, int from) {
    var out = new Encoder(32 * ROWS_PER_PART);
    for (Row row : captured.subList(from, Math.min(captured.size(), from + ROWS_PER_PART))) {
      out.i64(row.key().high()).i64(row.key().low()).varint(row.key().number());
      out.bytes32(row.value());
    }
    return out.toBuffer();
  }

  /** Decodes the rest of the input, which has one or more checkpoints, oldest first. */
  public static ChangedRows restore(Decoder in) throws DecodeException {
    var restored = new ChangedRows();
    while (in.remaining() > 0) {
      restored.put(new Row(new RowKey(in.i64(), in.i64(), in.varint()), in.bytes32()));
    }
    return restored;
  }
}
