package dev.trimaran.cache.node.listener;

import dev.trimaran.cache.core.protocol.resp.Input;
import java.util.ArrayDeque;

/**
 * A pool of idle input buffers. A connection holds a buffer only while it has an incomplete
 * request, so a few buffers can serve many connections. Buffers that go unused between two calls to
 * {@link #trim} are freed.
 */
final class InputPool {

  private static final int MAX_SPARE = 64;

  /** A buffer may grow to this size without a check of the available heap memory. */
  private static final int MAX_UNCHECKED_BYTES = 256 * 1024;

  private final HeapShare heap;
  private final ArrayDeque<Input> spare = new ArrayDeque<>();
  private int minSpare;

  InputPool(HeapShare heap) {
    this.heap = heap;
  }

  Input borrow() {
    Input pooled = spare.pollLast();
    minSpare = Math.min(minSpare, spare.size());
    Input buffer = pooled == null ? new Input() : pooled;
    heap.add(buffer.capacity());
    return buffer;
  }

  /**
   * Makes room in a buffer for the given number of additional bytes. Returns false if the buffer
   * would have to grow and the heap has no room.
   *
   * @param expected see {@link Input#reserve(int, int)}
   */
  boolean reserve(Input input, int bytes, int expected) {
    int before = input.capacity();
    int after = input.capacityWith(bytes, expected);
    if (after > MAX_UNCHECKED_BYTES && after > before && !heap.hasRoom(after)) {
      return false;
    }
    input.reserve(bytes, expected);
    heap.add(after - before);
    return true;
  }

  void release(Input input) {
    heap.add(-input.capacity());
    if (spare.size() < MAX_SPARE) {
      input.reset();
      spare.addLast(input);
    }
  }

  /** Frees the buffers that were not needed since the last call. */
  void trim() {
    for (; minSpare > 0; minSpare--) {
      spare.pollFirst();
    }
    minSpare = spare.size();
  }

  int size() {
    return spare.size();
  }
}
