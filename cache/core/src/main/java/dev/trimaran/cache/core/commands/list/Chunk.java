package dev.trimaran.cache.core.commands.list;

import dev.trimaran.base.codec.Varints;
import dev.trimaran.cache.core.store.packed.Bytes;
import dev.trimaran.cache.core.store.packed.View;
import java.util.Arrays;

/**
 * A sequence of list elements packed into one array. An element is identified by its start offset.
 * Each element's length is stored twice: before the element, and again after it in reverse byte
 * order, so that the chunk can also be traversed backward. A length is a varint: 7 bits per byte,
 * with the high bit set if another byte follows.
 */
final class Chunk {

  /**
   * The maximum size of a chunk in bytes; once it is reached, elements go into a new chunk. A chunk
   * that holds a single large element may exceed this size.
   */
  static final int MAX_BYTES = 8192;

  private static final int SHALLOW_BYTES = Bytes.OBJECT_HEADER + 16 + Bytes.ARRAY_HEADER;
  private static final int INITIAL_BYTES = 48;

  private byte[] data;
  private int head;
  private int tail;
  private int count;

  /** Whether a {@link #copy} may use the same array. */
  private boolean isShared;

  /** Creates an empty chunk with its free space on the side where elements will be added. */
  Chunk(int capacity, boolean left) {
    data = new byte[Math.max(INITIAL_BYTES, capacity)];
    head = left ? data.length : 0;
    tail = head;
  }

  private Chunk(Chunk other) {
    data = other.data;
    head = other.head;
    tail = other.tail;
    count = other.count;
    isShared = true;
  }

  int count() {
    return count;
  }

  /** Returns the offset of the first element. */
  int head() {
    return head;
  }

  /** Returns the offset after the last element. */
  int tail() {
    return tail;
  }

  int used() {
    return tail - head;
  }

  long bytes() {
    return SHALLOW_BYTES + Bytes.padded(data.length);
  }

  Chunk copy() {
    isShared = true;
    return new Chunk(this);
  }

  private void unshare() {
    if (isShared) {
      data = data.clone();
      isShared = false;
    }
  }

  /** Returns the encoded size of an element of the given length. */
  static int size(int length) {
    return length + 2 * Varints.intSize(length);
  }

  boolean hasRoom(int length) {
    return count == 0 || used() + size(length) <= MAX_BYTES;
  }

  void addFirst(View element) {
    unshare();
    int size = size(element.length());
    if (head < size) {
      makeRoom(size, true);
    }
    head -= size;
    write(head, element);
    count++;
  }

  void addLast(View element) {
    unshare();
    int size = size(element.length());
    if (data.length - tail < size) {
      makeRoom(size, false);
    }
    write(tail, element);
    tail += size;
    count++;
  }

  /**
   * Inserts an element before the element at offset {@code at}. Returns the offset of the new
   * element.
   */
  int insert(int at, View element) {
    unshare();
    int size = size(element.length());
    int fromHead = at - head;
    if (data.length - tail < size) {
      makeRoom(size, false);
    }
    int position = head + fromHead;
    System.arraycopy(data, position, data, position + size, tail - position);
    tail += size;
    write(position, element);
    count++;
    return position;
  }

  /**
   * Removes the element at {@code at}. Returns the offset of the following element, or {@link
   * #tail()} if there is none.
   */
  int remove(int at) {
    int size = size(length(at));
    if (at == head) {
      head += size;
      count--;
      return head;
    }
    unshare();
    System.arraycopy(data, at + size, data, at, tail - at - size);
    tail -= size;
    count--;
    return at;
  }

  /**
   * Moves the element at offset {@code at} and all later elements into a new chunk, and returns
   * that chunk.
   */
  Chunk split(int at) {
    Chunk rest = new Chunk(tail - at, false);
    rest.tail = tail - at;
    System.arraycopy(data, at, rest.data, 0, tail - at);
    int moved = 0;
    for (int each = at; each < tail; each = next(each)) {
      moved++;
    }
    rest.count = moved;
    count -= moved;
    tail = at;
    return rest;
  }

  int next(int at) {
    return at + size(length(at));
  }

  /**
   * Returns the offset of the element that precedes offset {@code at}. Pass {@link #tail()} to get
   * the last element.
   */
  int previous(int at) {
    int length = 0;
    int shift = 0;
    int from = at - 1;
    while (true) {
      byte octet = data[from];
      length |= (octet & 0x7F) << shift;
      if (octet >= 0) {
        break;
      }
      shift += 7;
      from--;
    }
    return at - size(length);
  }

  View view(int at, View into) {
    int length = length(at);
    return into.of(data, at + Varints.intSize(length), length);
  }

  /** Returns whether the element at {@code at} equals {@code wanted}. */
  boolean matches(int at, View wanted) {
    int length = length(at);
    if (length != wanted.length()) {
      return false;
    }
    int from = at + Varints.intSize(length);
    return Arrays.equals(
        data, from, from + length, wanted.array(), wanted.offset(), wanted.offset() + length);
  }

  private int length(int at) {
    return Varints.readInt(data, at);
  }

  private void write(int at, View element) {
    int length = element.length();
    int body = Varints.writeInt(data, at, length);
    System.arraycopy(element.array(), element.offset(), data, body, length);
    for (int from = body - 1, to = body + length; from >= at; from--, to++) {
      data[to] = data[from];
    }
  }

  /**
   * Makes room for {@code extraBytes} bytes on one side, by shifting the elements or growing the
   * array.
   */
  private void makeRoom(int extraBytes, boolean atHead) {
    int used = used();
    int wanted = used + extraBytes;
    int preferred = Math.min(MAX_BYTES, Math.addExact(wanted, Math.min(wanted, MAX_BYTES) / 2));
    int capacity = Math.max(data.length, Math.max(wanted, preferred));
    byte[] into = capacity == data.length ? data : new byte[capacity];
    int free = capacity - wanted;
    int start = atHead ? extraBytes + free - free / 4 : free / 4;
    System.arraycopy(data, head, into, start, used);
    data = into;
    head = start;
    tail = start + used;
  }
}
