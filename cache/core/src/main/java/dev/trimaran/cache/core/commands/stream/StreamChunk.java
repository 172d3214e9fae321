package dev.trimaran.cache.core.commands.stream;

import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.store.packed.Bytes;
import dev.trimaran.cache.core.store.packed.View;
import dev.trimaran.cache.core.store.rdb.ListpackReader;
import dev.trimaran.cache.core.store.rdb.ListpackWriter;
import java.util.Arrays;

/**
 * A sequence of consecutive stream entries. The entries are encoded as the elements of a listpack,
 * Redis's compact encoding for a sequence of values. The chunk starts with the field names of its
 * first entry. An entry with exactly those field names is stored in a short form, which omits the
 * names. Any other entry is stored in full:
 *
 * <pre>
 *   chunk        number of names | name ... | 0 | entry ...
 *   short entry  flags | ms | sequence | value ...                           | element count
 *   full entry   flags | ms | sequence | number of fields | name | value ... | element count
 * </pre>
 *
 * <p>The two parts of an entry's ID, {@code ms} and {@code sequence}, are stored as differences
 * from the ID {@link #base}. Deleting an entry only sets a flag. The entry's space is freed when
 * the whole chunk is removed.
 */
final class StreamChunk {

  static final int DELETED = 1;
  static final int SAME_NAMES = 2;

  /** The number of elements in an entry's header: the flags and the two parts of the ID. */
  private static final int HEAD_ELEMENTS = 3;

  private static final int SHALLOW_BYTES = 112 + Bytes.ARRAY_HEADER + Footprint.TREE_NODE_BYTES;

  private final StreamId base;
  private ListpackWriter elements;

  /** The ID of the last entry, even if that entry is deleted. */
  private StreamId lastId;

  /** The offset at which readers start. All entries before it are deleted. */
  private int headAt;

  private int live;
  private int deleted;

  /** Whether a {@link #copy} may use the same {@code elements}. */
  private boolean isShared;

  private StreamChunk(StreamId base, ListpackWriter elements) {
    this.base = base;
    this.elements = elements;
    lastId = base;
  }

  /**
   * Creates an empty chunk for an entry that is about to be appended. The chunk takes its base ID
   * and field names from that entry, whose fields start at argument {@code first}.
   */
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
   * Creates a chunk from a stream node, Redis's equivalent of a chunk. A node's listpack starts
   * with two additional elements: the number of live entries and the number of deleted entries.
   *
   * @throws dev.trimaran.cache.core.store.rdb.BadPayloadException if the node is malformed or its
   *     IDs are not ascending
   */
  static StreamChunk of(StreamId base, byte[] listpack) {
    ListpackReader in = ListpackReader.of(listpack);
    long live = in.integer();
    long deleted = in.integer();
    byte[] rest = Arrays.copyOfRange(listpack, in.position(), listpack.length - 1);
    int count = 0;
    for (; in.hasNext(); count++) {
      in.skip();
    }
    StreamChunk chunk = new StreamChunk(base, new ListpackWriter(rest, count));
    ListpackReader names = chunk.elements(0);
    for (long remaining = names.integer(); remaining > 0; remaining--) {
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

  /**
   * Counts and validates the entries. A deleted entry may have a higher ID than the entries after
   * it, because {@code XSETID} can lower the stream's last ID after a deletion.
   */
  private void countEntries() {
    StreamId lastLive = null;
    for (ChunkReader entry = new ChunkReader(this); entry.nextIncludingDeleted(); ) {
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

  /** Returns the listpack of the equivalent Redis stream node. */
  byte[] listpack() {
    ListpackWriter counts = new ListpackWriter();
    counts.integer(live);
    counts.integer(deleted);
    return counts.pack(elements);
  }

  /** Returns the length of {@link #listpack}. */
  int listpackBytes() {
    int counts = ListpackWriter.integerBytes(live) + ListpackWriter.integerBytes(deleted);
    return ListpackReader.HEAD_BYTES + counts + elements.length() + 1;
  }

  /**
   * Returns the base ID. All live entries of this chunk have an ID greater than or equal to the
   * base ID, and all live entries of earlier chunks have a lower ID.
   */
  StreamId base() {
    return base;
  }

  StreamId lastId() {
    return lastId;
  }

  int live() {
    return live;
  }

  /** Returns the number of entries, including deleted entries. */
  int entryCount() {
    return live + deleted;
  }

  int headAt() {
    return headAt;
  }

  long bytes() {
    return SHALLOW_BYTES + Bytes.padded(elements.array().length);
  }

  /** Returns a reader for the elements starting at an offset. */
  ListpackReader elements(int at) {
    return new ListpackReader(elements.array(), at, elements.length());
  }

  void append(StreamId id, Arguments fields, int first) {
    unshare();
    View view = new View();
    int count = (fields.count() - first) / 2;
    boolean sameNames = hasNames(fields, first);
    elements.integer(sameNames ? SAME_NAMES : 0);
    elements.integer(id.ms() - base.ms());
    elements.integer(id.sequence() - base.sequence());
    if (!sameNames) {
      elements.integer(count);
    }
    for (int i = sameNames ? first + 1 : first; i < fields.count(); i += sameNames ? 2 : 1) {
      elements.string(view.of(fields, i));
    }
    elements.integer(elementsOfEntry(count, sameNames));
    lastId = id;
    live++;
  }

  /**
   * Returns the element count that is stored at the end of an entry. Redis uses this count to
   * iterate backward.
   */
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
      if (!names.string(name).contentEquals(other.of(fields, i))) {
        return false;
      }
    }
    return true;
  }

  /** Marks the reader's current entry as deleted. The entry must be live. */
  void delete(ChunkReader entry) {
    unshare();
    elements.array()[entry.position()] |= (byte) DELETED;
    live--;
    deleted++;
  }

  /**
   * Marks the reader's current entry, which must be the first live entry, as deleted. Readers
   * created later start at this entry, and therefore skip the deleted entries before it.
   */
  void deleteFirst(ChunkReader entry) {
    delete(entry);
    headAt = entry.position();
  }

  /** Frees the spare capacity once no more entries will be appended. */
  void seal() {
    unshare();
    elements.shrink();
  }

  StreamChunk copy() {
    StreamChunk copy = new StreamChunk(base, elements);
    copy.isShared = true;
    isShared = true;
    copy.lastId = lastId;
    copy.headAt = headAt;
    copy.live = live;
    copy.deleted = deleted;
    return copy;
  }

  private void unshare() {
    if (isShared) {
      elements = elements.copy();
      isShared = false;
    }
  }
}
