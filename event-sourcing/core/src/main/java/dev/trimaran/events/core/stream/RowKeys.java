package dev.trimaran.events.core.stream;

import dev.trimaran.events.core.table.RowKey;

/**
 * The keys of all kinds of rows. Each kind adds its own constant to the hash of the name.
 *
 * @param spanEvents the number of positions in a <em>span</em>. The table directs a reader to the
 *     spans that have a stream or type, and the index then finds the events within them.
 */
public record RowKeys(NameHash hash, int spanEvents) {

  /** Returns the key of a {@link StreamRow}. */
  public RowKey stream(String name) {
    return key(name, 0, 0);
  }

  /**
   * Returns the key for a stream's last event in a span, whose position is the value. The stream's
   * latest span has no such row.
   */
  public RowKey spanEnd(String stream, long revision) {
    return key(stream, 1, revision);
  }

  /** Returns the key for an event with a tag. The row has no value. */
  public RowKey tag(String tag, long position) {
    return key(tag, 2, position);
  }

  /** Returns the key for an event that has a type and any tag. The row has no value. */
  public RowKey taggedType(String type, long position) {
    return key(type, 3, position);
  }

  /** Returns the key for the last event of a type in a span, whose position is the value. */
  public RowKey type(String type, long position) {
    return key(type, 4, spanStart(position));
  }

  /** Returns the first position of the span that contains a position. */
  public long spanStart(long position) {
    return position - position % spanEvents;
  }

  private RowKey key(String name, int kind, long number) {
    StreamKey key = hash.hash(name);
    return new RowKey(key.high(), key.low() + kind, number);
  }
}
