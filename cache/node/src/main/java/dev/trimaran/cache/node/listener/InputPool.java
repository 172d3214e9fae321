package dev.trimaran.cache.node.listener;

import dev.trimaran.cache.core.protocol.resp.Input;
import dev.trimaran.cache.core.protocol.resp.RequestBatch;
import java.util.ArrayDeque;

/**
 * A pool of idle input buffers. A connection holds a buffer only while it has an incomplete
 * request, so a few buffers can serve many connections. Buffers that go unused between two calls to
 * {@link #trim} are freed.
 */
final class InputPool {

  private static final int MAX_SPARE = 64;
  private static final int MAX_SPARE_BATCHES = 2;

  /** The room after a long argument, for the bytes that arrive in the same read as its end. */
  private static final int SLACK_BYTES = 64 << 10;

  private final HeapShare heap;
  private final ArrayDeque<Input> spare = new ArrayDeque<>();

  /** The arrays of long requests, which are kept apart so that short requests do not hold them. */
  private final ArrayDeque<byte[]> spareArrays = new ArrayDeque<>();

  /** Holds more than one batch only after other clients were served during a long request. */
  private final ArrayDeque<RequestBatch> batches = new ArrayDeque<>();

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

  RequestBatch borrowBatch() {
    return batches.isEmpty() ? new RequestBatch() : batches.removeLast();
  }

  void release(RequestBatch batch) {
    batch.release();
    if (batches.size() < MAX_SPARE_BATCHES) {
      batches.addLast(batch);
    }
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

  /**
   * Gives a buffer its final size for a long argument at once, which avoids the copies of repeated
   * doubling. A client may never send the rest, so this uses only the memory for unused capacity.
   */
  void enlarge(Input input, int finalBytes) {
    long size = (long) finalBytes + SLACK_BYTES;
    if (size <= Input.MAX_RETAINED_BYTES
        || lentBytes + size > heap.spareBytes() / 4 * 3
        || 4 * size > heap.availableBytes()) {
      return;
    }
    byte[] array = spareArrays.pollLast();
    spareBytes -= array == null ? 0 : array.length;
    if (array == null || array.length < finalBytes || array.length > size + size / 3) {
      array = new byte[(int) size];
    }
    input.moveTo(array);
  }

  void release(Input input) {
    if (input.capacity() > Input.MAX_RETAINED_BYTES
        && spareBytes + input.capacity() < heap.spareBytes() / 2) {
      spareBytes += input.capacity();
      spareArrays.addLast(input.array());
    }
    input.reset();
    if (spare.size() < MAX_SPARE && spareBytes < heap.spareBytes() / 2) {
      spareBytes += input.capacity();
      spare.addLast(input);
    }
  }

  /**
   * Frees the arrays of long requests, and the buffers that were not needed since the last call.
   */
  void trim() {
    while (!spareArrays.isEmpty()) {
      spareBytes -= spareArrays.removeLast().length;
    }
    for (; minSpare > 0; minSpare--) {
      spareBytes -= spare.removeFirst().capacity();
    }
    minSpare = spare.size();
  }

  int size() {
    return spare.size() + spareArrays.size();
  }
}
