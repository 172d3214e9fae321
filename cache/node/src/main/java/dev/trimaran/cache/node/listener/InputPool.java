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

  private final HeapShare heap;
  private final ArrayDeque<Input> spare = new ArrayDeque<>();
  private int minSpare;
  private long spareBytes;
  private long lentBytes;

  InputPool(HeapShare heap) {
    this.heap = heap;
  }

  Input borrow() {
    Input pooled = spare.pollLast();
    minSpare = Math.min(minSpare, spare.size());
    Input buffer = pooled == null ? new Input() : pooled;
    spareBytes -= pooled == null ? 0 : pooled.capacity();
    return buffer;
  }

  /** Counts the memory of buffers that connections hold. A negative argument releases it. */
  void count(long bytes) {
    lentBytes += bytes;
    heap.add(bytes);
  }

  /** Returns whether connections hold so much that they must not keep unused capacity. */
  boolean isCrowded() {
    return lentBytes > heap.spareBytes();
  }

  void release(Input input) {
    input.reset();
    if (spare.size() < MAX_SPARE && spareBytes < heap.spareBytes() / 2) {
      spareBytes += input.capacity();
      spare.addLast(input);
    }
  }

  /** Frees the buffers that were not needed since the last call. */
  void trim() {
    for (; minSpare > 0; minSpare--) {
      spareBytes -= spare.removeFirst().capacity();
    }
    minSpare = spare.size();
  }

  int size() {
    return spare.size();
  }
}
