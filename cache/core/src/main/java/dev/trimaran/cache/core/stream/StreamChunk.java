package dev.trimaran.cache.core.stream;

import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.packed.Bytes;
import dev.trimaran.cache.core.packed.View;
import dev.trimaran.cache.core.rdb.ListpackReader;
import dev.trimaran.cache.core.rdb.ListpackWriter;
import java.util.Arrays;

/**
 * Entries that follow each other, as the elements of a listpack.
 *
 * <pre>
 *   chunk   number of names | name ... | 0 | entry ...
 *   entry   flags | ms | sequence | value ...                           | elements before this
 *           flags | ms | sequence | number of fields | name | value ... | elements before this
 * </pre>
 *
 * <p>The names are those of the first entry; an entry that has the same leaves them out. Ids are
 * distances from {@link #base}. A deleted entry only gets a flag, and leaves with its chunk.
 */
final class StreamChunk {

  static final int DELETED = 1;
  static final int SAME_NAMES = 2;

  /** Flags and the two parts of the id. */
  private static final int HEAD_ELEMENTS = 3;

  private static final int OWN_BYTES = 112 + Bytes.ARRAY + Footprint.TREE_NODE;

  private final StreamId base;
  private final ListpackWriter elements;

  /** The id of the last entry, even if that is deleted. */
  private StreamId lastId;

  /** The offset of an entry; all before it are deleted. */
  private int headAt;

  private int live;
  private int deleted;

  private StreamChunk(StreamId base, ListpackWriter elements) {
    this.base = base;
    this.elements = elements;
    lastId = base;
  }

  /** A chunk for an entry that is appended next: its names and values begin at {@code first}. */
  static StreamChunk startingWith(StreamId id, Arguments fields, int first) {
    StreamChunk chunk = new StreamChunk(id, new ListpackWriter());
    View view = new View();
    chunk.elements.integer((fields.count() - first) / 2);
    for (int i = first; i < fields.count(); i += 2) {
      chunk.elements.string(view.of(fields, i));
    }
    chunk.elements.integer(0);
    chunk.headAt = chunk.elements.length();
    return chunk;
  }

  /**
   * The chunk for a node of Redis, whose listpack begins with the numbers of live and of deleted
   * entries.
   *
   * @throws BadPayloadException unless it is well formed and its ids ascend
   */
  static StreamChunk of(StreamId base, byte[] pack) {
    ListpackReader in = ListpackReader.of(pack);
    long live = in.integer();
    long deleted = in.integer();
    byte[] rest = Arrays.copyOfRange(pack, in.position(), pack.length - 1);
    int count = 0;
    for (; in.hasNext(); count++) {
      in.skip();
    }
    StreamChunk chunk = new StreamChunk(base, new ListpackWriter(rest, count));
    ListpackReader names = chunk.elements(0);
    for (long left = names.integer(); left > 0; left--) {
      names.skip();
    }
    StreamPayload.check(names.integer() == 0, "invalid field names in a stream chunk");
    chunk.headAt = names.position();
    chunk.countEntries();
    StreamPayload.check(
        chunk.live == live && chunk.deleted == deleted && live + deleted > 0,
        "wrong entry counts in a stream chunk");
    return chunk;
  }

  /** A deleted entry may be above those behind it: {@code XSETID} can take the last id back. */
  private void countEntries() {
    StreamId lastLive = null;
    for (ChunkReader entry = new ChunkReader(this); entry.nextOfAll(); ) {
      lastId = entry.id();
      StreamPayload.check(
          entry.isWellFormed() && (lastLive == null || lastId.isAfter(lastLive)),
          "invalid stream entry");
      if (entry.isDeleted()) {
        deleted++;
      } else {
        StreamPayload.check(!base.isAfter(lastId), "entry ID below the base ID of its chunk");
        lastLive = lastId;
        live++;
      }
    }
  }

  /** The listpack of Redis's node. */
  byte[] pack() {
    ListpackWriter counts = new ListpackWriter();
    counts.integer(live);
    counts.integer(deleted);
    return counts.pack(elements);
  }

  /** The length of {@link #pack}. */
  int packBytes() {
    int counts = ListpackWriter.integerBytes(live) + ListpackWriter.integerBytes(deleted);
    return ListpackReader.HEAD_BYTES + counts + elements.length() + 1;
  }

  /** No entry of the chunk is below it, and no live entry of an earlier chunk reaches it. */
  StreamId base() {
    return base;
  }

  StreamId lastId() {
    return lastId;
  }

  int live() {
    return live;
  }

  /** The number of entries, the deleted ones included. */
  int written() {
    return live + deleted;
  }

  int headAt() {
    return headAt;
  }

  long bytes() {
    return OWN_BYTES + (long) elements.array().length;
  }

  /** Reads the elements from an offset on. */
  ListpackReader elements(int at) {
    return new ListpackReader(elements.array(), at, elements.length());
  }

  void append(StreamId id, Arguments fields, int first) {
    View view = new View();
    int count = (fields.count() - first) / 2;
    boolean same = hasNames(fields, first);
    elements.integer(same ? SAME_NAMES : 0);
    elements.integer(id.ms() - base.ms());
    elements.integer(id.sequence() - base.sequence());
    if (!same) {
      elements.integer(count);
    }
    for (int i = same ? first + 1 : first; i < fields.count(); i += same ? 2 : 1) {
      elements.string(view.of(fields, i));
    }
    elements.integer(elementsOfEntry(count, same));
    lastId = id;
    live++;
  }

  /** The last element of an entry, by which Redis walks backwards. */
  static long elementsOfEntry(long fields, boolean sameNames) {
    return HEAD_ELEMENTS + (sameNames ? fields : 1 + 2 * fields);
  }

  private boolean hasNames(Arguments fields, int first) {
    ListpackReader names = elements(0);
    if (names.integer() != (fields.count() - first) / 2) {
      return false;
    }
    View name = new View();
    View other = new View();
    for (int i = first; i < fields.count(); i += 2) {
      if (!names.string(name).same(other.of(fields, i))) {
        return false;
      }
    }
    return true;
  }

  /** Flags the live entry at which a reader stands. */
  void delete(ChunkReader entry) {
    elements.array()[entry.position()] |= (byte) DELETED;
    live--;
    deleted++;
  }

  /** Flags the first live entry; later readers begin there. */
  void deleteFirst(ChunkReader entry) {
    delete(entry);
    headAt = entry.position();
  }

  /** No entry will be appended. */
  void seal() {
    elements.shrink();
  }

  StreamChunk copy() {
    StreamChunk copy = new StreamChunk(base, elements.copy());
    copy.lastId = lastId;
    copy.headAt = headAt;
    copy.live = live;
    copy.deleted = deleted;
    return copy;
  }
}
