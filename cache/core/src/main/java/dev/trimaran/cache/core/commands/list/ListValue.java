package dev.trimaran.cache.core.commands.list;

import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.store.keyspace.CollectionValue;
import dev.trimaran.cache.core.store.packed.Bytes;
import dev.trimaran.cache.core.store.packed.View;
import org.jspecify.annotations.Nullable;

/**
 * The value of a list, stored as a ring buffer of chunks. A {@link Chunk} packs many elements into
 * one byte array. Operations at either end of the list take constant time. Other elements are
 * reached by walking the chunks from the nearer end.
 *
 * <p>Methods return elements by pointing a {@link View} at the internal storage. Such a view is
 * valid until the list is next modified.
 */
public final class ListValue implements CollectionValue {

  private static final int SHALLOW_BYTES = Bytes.OBJECT_HEADER + 32 + Bytes.ARRAY_HEADER;
  private static final int REFERENCE_BYTES = 4;

  private @Nullable Chunk[] ring = new Chunk[2];
  private int first;
  private int chunks;
  private int size;
  private long chunkBytes;

  @Override
  public ValueType type() {
    return ValueType.LIST;
  }

  @Override
  public long bytes() {
    return SHALLOW_BYTES + (long) REFERENCE_BYTES * ring.length + chunkBytes;
  }

  @Override
  public String encoding() {
    return "quicklist";
  }

  @Override
  public int size() {
    return size;
  }

  @Override
  public ListValue copy() {
    ListValue created = new ListValue();
    for (int i = 0; i < chunks; i++) {
      created.insertChunk(i, chunk(i).copy());
    }
    created.size = size;
    return created;
  }

  /** Adds an element at the left or right end. */
  public void push(boolean left, View element) {
    if (chunks == 0 || !chunk(left ? 0 : chunks - 1).hasRoom(element.length())) {
      int room = chunks == 0 ? 0 : Chunk.MAX_BYTES;
      insertChunk(left ? 0 : chunks, new Chunk(Math.max(room, Chunk.size(element.length())), left));
    }
    Chunk end = chunk(left ? 0 : chunks - 1);
    chunkBytes -= end.bytes();
    if (left) {
      end.addFirst(element);
    } else {
      end.addLast(element);
    }
    chunkBytes += end.bytes();
    size++;
  }

  /** Removes and returns the element at the left or right end. The list must not be empty. */
  public View pop(boolean left, View into) {
    Chunk end = chunk(left ? 0 : chunks - 1);
    int at = left ? end.head() : end.previous(end.tail());
    end.view(at, into);
    end.remove(at);
    size--;
    if (end.count() == 0) {
      removeChunk(left ? 0 : chunks - 1);
    }
    return into;
  }

  /** Returns an upper bound for the length of the element at one end of a non-empty list. */
  int maxEndBytes(boolean left) {
    return chunk(left ? 0 : chunks - 1).used();
  }

  /** Keeps only the elements from index {@code from} to {@code to}, inclusive. */
  public void trim(int from, int to) {
    dropLeft(from);
    dropRight(size - (to - from + 1));
  }

  private void dropLeft(int count) {
    int left = count;
    while (left > 0 && chunk(0).count() <= left) {
      left -= chunk(0).count();
      size -= chunk(0).count();
      removeChunk(0);
    }
    View dropped = new View();
    for (; left > 0; left--) {
      pop(true, dropped);
    }
  }

  private void dropRight(int count) {
    int left = count;
    while (left > 0 && chunk(chunks - 1).count() <= left) {
      left -= chunk(chunks - 1).count();
      size -= chunk(chunks - 1).count();
      removeChunk(chunks - 1);
    }
    View dropped = new View();
    for (; left > 0; left--) {
      pop(false, dropped);
    }
  }

  /** Visits all elements from left to right. */
  public void forEach(java.util.function.Consumer<View> visitor) {
    View element = new View();
    for (Cursor cursor = cursor(0, true); cursor.isValid(); cursor.advance()) {
      visitor.accept(cursor.view(element));
    }
  }

  /** Returns a cursor that starts at the given index and moves right or left. */
  public Cursor cursor(int index, boolean right) {
    return new Cursor(index, right);
  }

  /**
   * A position in the list. A cursor becomes invalid if the list is modified by anything other than
   * that cursor.
   */
  public final class Cursor {
    private final boolean right;
    private int chunk;
    private int at;

    private Cursor(int index, boolean right) {
      this.right = right;
      if (index < 0 || index >= size) {
        chunk = -1;
        return;
      }
      int before = 0;
      if (index < size / 2) {
        while (before + chunk(chunk).count() <= index) {
          before += chunk(chunk).count();
          chunk++;
        }
      } else {
        chunk = chunks - 1;
        before = size - chunk(chunk).count();
        while (before > index) {
          chunk--;
          before -= chunk(chunk).count();
        }
      }
      seek(index - before);
    }

    private void seek(int indexInChunk) {
      Chunk current = chunk(chunk);
      if (indexInChunk <= current.count() / 2) {
        at = current.head();
        for (int i = 0; i < indexInChunk; i++) {
          at = current.next(at);
        }
      } else {
        at = current.tail();
        for (int i = current.count(); i > indexInChunk; i--) {
          at = current.previous(at);
        }
      }
    }

    /** Returns whether the cursor is at an element, rather than past an end of the list. */
    public boolean isValid() {
      return chunk >= 0 && chunk < chunks;
    }

    /** Returns the size of the chunk that holds the current element. */
    long chunkBytes() {
      return chunk(chunk).bytes();
    }

    public View view(View into) {
      return chunk(chunk).view(at, into);
    }

    public boolean matches(View wanted) {
      return chunk(chunk).matches(at, wanted);
    }

    public void advance() {
      Chunk current = chunk(chunk);
      if (right) {
        at = current.next(at);
        if (at == current.tail()) {
          chunk++;
          at = chunk < chunks ? chunk(chunk).head() : 0;
        }
      } else if (at == current.head()) {
        chunk--;
        at = chunk < 0 ? 0 : chunk(chunk).previous(chunk(chunk).tail());
      } else {
        at = current.previous(at);
      }
    }

    /** Removes the current element and advances to the next. */
    public void remove() {
      Chunk current = chunk(chunk);
      boolean wasHead = at == current.head();
      int next = current.remove(at);
      size--;
      if (current.count() == 0) {
        removeChunk(chunk);
        chunk -= right ? 0 : 1;
        at = !isValid() ? 0 : right ? chunk(chunk).head() : last(chunk(chunk));
      } else if (right) {
        at = next;
        if (at == current.tail()) {
          chunk++;
          at = chunk < chunks ? chunk(chunk).head() : 0;
        }
      } else if (wasHead) {
        chunk--;
        at = chunk < 0 ? 0 : last(chunk(chunk));
      } else {
        at = current.previous(next);
      }
    }

    private int last(Chunk target) {
      return target.previous(target.tail());
    }

    /**
     * Inserts an element before or after the current element. The cursor must not be used
     * afterward.
     */
    public void insert(boolean before, View element) {
      Chunk current = chunk(chunk);
      int position = before ? at : current.next(at);
      chunkBytes -= current.bytes();
      position = current.insert(position, element);
      chunkBytes += current.bytes();
      size++;
      if (current.used() > 2 * Chunk.MAX_BYTES && current.count() > 1) {
        split(chunk, Math.max(position, current.next(current.head())));
      }
    }

    /** Replaces the current element. The cursor must not be used afterward. */
    public void replace(View element) {
      Chunk current = chunk(chunk);
      chunkBytes -= current.bytes();
      current.insert(current.remove(at), element);
      chunkBytes += current.bytes();
    }
  }

  private void split(int index, int at) {
    Chunk current = chunk(index);
    if (at < current.tail()) {
      insertChunk(index + 1, current.split(at));
    }
  }

  private Chunk chunk(int index) {
    Chunk found = ring[(first + index) & (ring.length - 1)];
    if (found == null) {
      throw new IndexOutOfBoundsException(index);
    }
    return found;
  }

  private void insertChunk(int index, Chunk created) {
    if (chunks == ring.length) {
      @Nullable Chunk[] larger = new Chunk[2 * chunks];
      for (int i = 0; i < chunks; i++) {
        larger[i] = chunk(i);
      }
      ring = larger;
      first = 0;
    }
    int mask = ring.length - 1;
    if (index == 0) {
      first = (first - 1) & mask;
    } else {
      for (int i = chunks; i > index; i--) {
        ring[(first + i) & mask] = ring[(first + i - 1) & mask];
      }
    }
    ring[(first + index) & mask] = created;
    chunks++;
    chunkBytes += created.bytes();
  }

  private void removeChunk(int index) {
    int mask = ring.length - 1;
    chunkBytes -= chunk(index).bytes();
    if (index == 0) {
      ring[first] = null;
      first = (first + 1) & mask;
    } else {
      for (int i = index; i < chunks - 1; i++) {
        ring[(first + i) & mask] = ring[(first + i + 1) & mask];
      }
      ring[(first + chunks - 1) & mask] = null;
    }
    chunks--;
  }
}
