package dev.trimaran.cache.core.store.packed;

import dev.trimaran.base.codec.Varints;
import java.util.Arrays;

/**
 * A list of length-prefixed byte strings packed into one array in insertion order. An element is
 * identified by its start offset. Searches are linear, so this is suitable only for small
 * collections.
 */
public final class PackedList {

  private static final byte[] NONE = new byte[0];
  private static final int SHALLOW_BYTES = Bytes.OBJECT_HEADER + 16 + Bytes.ARRAY_HEADER;

  private byte[] data = NONE;
  private int end;
  private int count;

  /** The encoded size of each element if all elements have the same size, and 0 otherwise. */
  private int uniformSize;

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
    return SHALLOW_BYTES + Bytes.padded(data.length);
  }

  /** Prefetches this object at level 1, and both ends of its array at level 2. */
  public int prefetchLevel(int level) {
    return level == 0 ? 0 : level == 1 || end == 0 ? end : data[0] + data[end - 1];
  }

  /** Points the view at the element at {@code at}. */
  public View view(int at, View into) {
    int length = Varints.readInt(data, at);
    return into.of(data, at + Varints.intSize(length), length);
  }

  /** Returns the offset of the element after the one at {@code at}. */
  public int next(int at) {
    if (data[at] >= 0) {
      return at + 1 + data[at];
    }
    int length = Varints.readInt(data, at);
    return at + Varints.intSize(length) + length;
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
      int found = Varints.readInt(data, at);
      int body = at + Varints.intSize(found);
      if (found == length && Bytes.rangeEquals(data, body, length, wanted)) {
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
    return index == count ? end : after(0, index);
  }

  public void add(View element) {
    insert(end, element);
  }

  /** Inserts an element before the element at offset {@code at}. */
  public void insert(int at, View element) {
    int length = element.length();
    int size = Varints.intSize(length) + length;
    uniformSize = count == 0 || uniformSize == size ? size : 0;
    int body = openGap(at, size, length);
    System.arraycopy(element.array(), element.offset(), data, body, length);
    count++;
  }

  /**
   * Appends {@code elements} elements from the list {@code from}, starting at offset {@code at} in
   * that list.
   */
  public void addAll(PackedList from, int at, int elements) {
    int after = from.after(at, elements);
    int extraBytes = after - at;
    if (data.length - end < extraBytes) {
      data = Arrays.copyOf(data, Math.addExact(end, extraBytes));
    }
    System.arraycopy(from.data, at, data, end, extraBytes);
    end += extraBytes;
    uniformSize = count == 0 || uniformSize == from.uniformSize ? from.uniformSize : 0;
    count += elements;
  }

  /** Returns the offset after skipping {@code elements} elements from {@code at}. */
  public int after(int at, int elements) {
    int after = at + elements * uniformSize;
    for (int i = 0; uniformSize == 0 && i < elements; i++) {
      after = next(after);
    }
    return after;
  }

  /** Replaces the element at {@code at}. */
  public void replace(int at, View element) {
    int length = element.length();
    int old = next(at) - at;
    int size = Varints.intSize(length) + length;
    uniformSize = uniformSize == size ? size : 0;
    if (size < old) {
      closeGap(at, old - size);
    }
    int body = size > old ? openGap(at, size - old, length) : Varints.writeInt(data, at, length);
    System.arraycopy(element.array(), element.offset(), data, body, length);
  }

  /** Removes {@code elements} consecutive elements, starting at {@code at}. */
  public void remove(int at, int elements) {
    closeGap(at, after(at, elements) - at);
    count -= elements;
    if (data.length > 64 && end < data.length / 4) {
      data = Arrays.copyOf(data, end + end / 4);
    }
  }

  public PackedList copy() {
    PackedList result = new PackedList();
    result.data = Arrays.copyOf(data, end);
    result.end = end;
    result.count = count;
    result.uniformSize = uniformSize;
    return result;
  }

  /**
   * Opens a gap of {@code extraBytes} bytes at offset {@code at}, and writes {@code length} there
   * as an element's length prefix. Returns the offset after the prefix.
   */
  private int openGap(int at, int extraBytes, int length) {
    if (data.length - end < extraBytes) {
      // The spare room follows the existing elements, because one long element is usually the last.
      data = Arrays.copyOf(data, Math.addExact(end + extraBytes, end / 4));
    }
    System.arraycopy(data, at, data, at + extraBytes, end - at);
    end += extraBytes;
    return Varints.writeInt(data, at, length);
  }

  private void closeGap(int at, int bytes) {
    System.arraycopy(data, at + bytes, data, at, end - at - bytes);
    end -= bytes;
  }
}
