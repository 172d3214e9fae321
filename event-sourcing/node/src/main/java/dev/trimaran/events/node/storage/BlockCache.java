package dev.trimaran.events.node.storage;

import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.LinkedHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A size-limited cache of recently read index blocks. Index files are read with ordinary system
 * calls and are deliberately not memory-mapped. Reading a block from the operating system's page
 * cache takes only one call. An I/O error causes an exception, whereas with a mapped file it could
 * crash the process.
 */
final class BlockCache {

  private record Key(long first, int offset) {}

  private final long maxBytes;
  private final LinkedHashMap<Key, ByteBuffer> blocks = new LinkedHashMap<>(16, 0.75f, true);
  private long bytes;

  BlockCache(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  synchronized @Nullable ByteBuffer get(long first, int offset) {
    return blocks.get(new Key(first, offset));
  }

  synchronized void put(long first, int offset, ByteBuffer block) {
    if (block.capacity() > maxBytes || blocks.put(new Key(first, offset), block) != null) {
      return;
    }
    bytes += block.capacity();
    Iterator<ByteBuffer> oldest = blocks.values().iterator();
    while (bytes > maxBytes) {
      bytes -= oldest.next().capacity();
      oldest.remove();
    }
  }

  synchronized void clear() {
    blocks.clear();
    bytes = 0;
  }
}
