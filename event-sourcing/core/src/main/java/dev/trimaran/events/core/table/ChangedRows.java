package dev.trimaran.events.core.table;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.codec.Decoder;
import dev.trimaran.base.codec.Encoder;
import dev.trimaran.events.core.model.CheckpointPiece;
import dev.trimaran.events.core.model.Direction;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The rows that have changed since a flush. Several threads may read them while nobody writes. */
public final class ChangedRows implements Rows<RuntimeException> {

  /** The usual memory of a row: its key, its node in the tree and a small value. */
  public static final int ROW_BYTES = 112;

  private static final int ROWS_PER_PART = 512;

  private final TreeMap<RowKey, byte[]> rows = new TreeMap<>();

  public void put(Row row) {
    rows.put(row.key(), row.value());
  }

  public long heapBytes() {
    return (long) rows.size() * ROW_BYTES;
  }

  @Override
  public @Nullable Row seek(RowKey key, Direction direction) {
    Map.Entry<RowKey, byte[]> found =
        direction == Direction.FORWARDS ? rows.ceilingEntry(key) : rows.floorEntry(key);
    return found != null && found.getKey().hasSameName(key) ? row(found) : null;
  }

  private static Row row(Map.Entry<RowKey, byte[]> entry) {
    return new Row(entry.getKey(), entry.getValue());
  }

  /** Returns all rows, which must not change afterward. */
  public <X extends Exception> RowCursor<X> cursor() {
    Iterator<Map.Entry<RowKey, byte[]>> entries = rows.entrySet().iterator();
    return () -> entries.hasNext() ? row(entries.next()) : null;
  }

  /** Captures the current rows. */
  public CheckpointPiece checkpoint() {
    List<Row> captured = rows.entrySet().stream().map(ChangedRows::row).toList();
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
      restored.rows.put(new RowKey(in.i64(), in.i64(), in.varint()), in.bytes32());
    }
    return restored;
  }
}
