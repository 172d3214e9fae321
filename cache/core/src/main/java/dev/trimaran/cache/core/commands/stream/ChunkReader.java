package dev.trimaran.cache.core.commands.stream;

import dev.trimaran.cache.core.store.packed.View;
import dev.trimaran.cache.core.store.rdb.ListpackReader;
import dev.trimaran.cache.core.store.rdb.ListpackWriter;
import java.util.function.Consumer;

/**
 * A cursor over the entries of a {@link StreamChunk}. The cursor becomes invalid when an entry is
 * appended to the chunk.
 */
final class ChunkReader {

  private final StreamChunk chunk;
  private final ListpackReader in;
  private final long names;
  private final int namesAt;

  private int entryAt;
  private int fieldsAt;
  private long flags;
  private long ms;
  private long sequence;
  private long fields;
  private long elements;

  /** Creates a reader positioned before the first entry. */
  ChunkReader(StreamChunk chunk) {
    this.chunk = chunk;
    in = chunk.elements(0);
    names = in.integer();
    namesAt = in.position();
    in.position(chunk.headAt());
  }

  /** Advances to the next entry that is not deleted. Returns false at the end. */
  boolean next() {
    while (nextIncludingDeleted()) {
      if (!isDeleted()) {
        return true;
      }
    }
    return false;
  }

  /** Advances to the next entry, including deleted entries. Returns false at the end. */
  boolean nextIncludingDeleted() {
    if (!in.hasNext()) {
      return false;
    }
    moveTo(in.position());
    return true;
  }

  /** Moves to the entry at a {@link #position}. */
  void moveTo(int position) {
    entryAt = position;
    in.position(position);
    flags = in.integer();
    ms = chunk.base().ms() + in.integer();
    sequence = chunk.base().sequence() + in.integer();
    fields = hasSameNames() ? names : in.integer();
    fieldsAt = in.position();
    for (long remaining = hasSameNames() ? fields : 2 * fields; remaining > 0; remaining--) {
      in.skip();
    }
    elements = in.integer();
  }

  int position() {
    return entryAt;
  }

  boolean isDeleted() {
    return (flags & StreamChunk.DELETED) != 0;
  }

  private boolean hasSameNames() {
    return (flags & StreamChunk.SAME_NAMES) != 0;
  }

  /**
   * Returns whether the current entry is valid. This check is needed for data from a {@code
   * RESTORE} payload. The stored element count must match the entry's number of fields, and the
   * flags must be encoded in a single byte, so that they can be updated in place.
   */
  boolean isWellFormed() {
    ListpackReader first = chunk.elements(entryAt);
    first.skip();
    return first.position() == entryAt + ListpackWriter.integerBytes(0)
        && fields == (int) fields
        && fields > 0
        && elements == StreamChunk.elementsOfEntry(fields, hasSameNames());
  }

  StreamId id() {
    return new StreamId(ms, sequence);
  }

  boolean isBefore(StreamId id) {
    return id.compareTo(ms, sequence) > 0;
  }

  boolean isAfter(StreamId id) {
    return id.compareTo(ms, sequence) < 0;
  }

  int fields() {
    return (int) fields;
  }

  /** Passes the name and then the value of each field to the visitor, reusing one view. */
  void forEachString(View view, Consumer<View> visitor) {
    ListpackReader values = chunk.elements(fieldsAt);
    ListpackReader fieldNames = hasSameNames() ? chunk.elements(namesAt) : values;
    for (int i = 0; i < fields; i++) {
      visitor.accept(fieldNames.string(view));
      visitor.accept(values.string(view));
    }
  }
}
