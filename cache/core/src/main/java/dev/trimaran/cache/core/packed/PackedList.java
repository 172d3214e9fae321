package dev.trimaran.cache.core.packed;

import java.util.Arrays;

/**
 * A list of length-prefixed byte strings packed into one array in insertion order. An element is
 * identified by its start offset. Searches are linear, so this is suitable only for small
 * collections.
 */
public final class PackedList {

  private static final byte[] NONE = new byte[0];
  private static final int OWN_BYTES = Bytes.OBJECT + 16 + Bytes.ARRAY;

  private byte[] data = NONE;
  private int end;
  private int count;

  /** The encoded size of each element if all elements have the same size, and 0 otherwise. */
  private int uniform;

  /** Returns the number of elements. */
  public int count() {
    return count;
  }

  /** Returns the offset after the last element. */
  public int end() {
    return end;
  }

  /** Returns the memory used in bytes, including this object. */
  public long bytes() {
    return OWN_BYTES + (long) data.length;
  }

  /** Returns the length of the element at {@code at}. */
  public int length(int at) {
    return Bytes.readLength(data, at);
  }

  /** Points the view at the element at {@code at}. */
  public View show(int at, View into) {
    int length = Bytes.readLength(data, at);
    return into.of(data, at + Bytes.lengthSize(length), length);
  }

  /** Returns the offset of the element after the one at {@code at}. */
  public int next(int at) {
    int length = Bytes.readLength(data, at);
    return at + Bytes.lengthSize(length) + length;
  }

  /**
   * Returns the offset of the first element that equals {@code wanted}, or -1 if there is none.
   * Only every {@code stride}-th element is compared; for example, a stride of 2 searches only the
   * keys in a list of key-value pairs.
   */
  public int find(View wanted, int stride) {
    int length = wanted.length();
    int at = 0;
    while (at < end) {
      int found = Bytes.readLength(data, at);
      int body = at + Bytes.lengthSize(found);
      if (found == length && Bytes.same(data, body, length, wanted)) {
        return at;
      }
      at = body + found;
      for (int skipped = 1; skipped < stride; skipped++) {
        at = next(at);
      }
    }
    return -1;
  }

  /** Returns the offset of the element with the given index. */
  public int at(int index) {
    if (uniform > 0) {
      return index * uniform;
    }
    int at = 0;
    for (int i = 0; i < index; i++) {
      at = next(at);
    }
    return at;
  }

  public void add(View element) {
    insert(end, element);
  }

  /** Inserts an element before the one at {@code at}. */
  public void insert(int at, View element) {
    int length = element.length();
    int size = Bytes.lengthSize(length) + length;
    uniform = count == 0 || uniform == size ? size : 0;
    int body = open(at, size, length);
    System.arraycopy(element.array(), element.offset(), data, body, length);
    count++;
  }

  /**
   * Appends {@code elements} elements from the list {@code from}, starting at offset {@code at} in
   * that list.
   */
  public void addAll(PackedList from, int at, int elements) {
    int after = from.after(at, elements);
    int more = after - at;
    if (data.length - end < more) {
      data = Arrays.copyOf(data, Math.addExact(end, more));
    }
    System.arraycopy(from.data, at, data, end, more);
    end += more;
    uniform = count == 0 || uniform == from.uniform ? from.uniform : 0;
    count += elements;
  }

  /** Returns the offset after skipping {@code elements} elements from {@code at}. */
  private int after(int at, int elements) {
    int after = at + elements * uniform;
    for (int i = 0; uniform == 0 && i < elements; i++) {
      after = next(after);
    }
    return after;
  }

  /** Replaces the element at {@code at}. */
  public void replace(int at, View element) {
    int length = element.length();
    int old = next(at) - at;
    int size = Bytes.lengthSize(length) + length;
    uniform = uniform == size ? size : 0;
    if (size < old) {
      close(at, old - size);
    }
    int body = size > old ? open(at, size - old, length) : Bytes.writeLength(data, at, length);
    System.arraycopy(element.array(), element.offset(), data, body, length);
  }

  /** Removes {@code elements} consecutive elements, starting at {@code at}. */
  public void remove(int at, int elements) {
    close(at, after(at, elements) - at);
    count -= elements;
    if (data.length > 64 && end < data.length / 4) {
      data = Arrays.copyOf(data, end + end / 4);
    }
  }

  public PackedList copy() {
    PackedList made = new PackedList();
    made.data = Arrays.copyOf(data, end);
    made.end = end;
    made.count = count;
    made.uniform = uniform;
    return made;
  }

  /** Makes room for {@code more} bytes at {@code at} and writes a length there. */
  private int open(int at, int more, int length) {
    if (data.length - end < more) {
      int wanted = end + more;
      data = Arrays.copyOf(data, Math.addExact(wanted, end == 0 ? 0 : wanted / 4));
    }
    System.arraycopy(data, at, data, at + more, end - at);
    end += more;
    return Bytes.writeLength(data, at, length);
  }

  private void close(int at, int bytes) {
    System.arraycopy(data, at + bytes, data, at, end - at - bytes);
    end -= bytes;
  }
}
