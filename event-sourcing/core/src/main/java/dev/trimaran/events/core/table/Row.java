package dev.trimaran.events.core.table;

import java.nio.ByteBuffer;

/** A row of the table. Nobody may modify its value. */
public record Row(RowKey key, byte[] value) {

  /** Returns a row whose value is a position in the log. */
  public static Row ofPosition(RowKey key, long position) {
    return new Row(key, ByteBuffer.allocate(Long.BYTES).putLong(position).array());
  }

  /** Returns the value of a row from {@link #ofPosition}. */
  public long position() {
    return ByteBuffer.wrap(value).getLong();
  }
}
