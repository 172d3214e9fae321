package dev.trimaran.cache.node.listener;

import io.netty.channel.DefaultMaxMessagesRecvByteBufAllocator;

/**
 * Reads less from a socket as memory runs out, because a paused client keeps what was read. Reads
 * more while a long argument arrives for which memory has already been allocated.
 */
final class ReadSizes extends DefaultMaxMessagesRecvByteBufAllocator {

  private static final int MAX_BYTES = 64 << 10;
  private static final int MAX_AWAITED_BYTES = 256 << 10;

  /** One read may take this fraction of the free memory. */
  private static final int FREE_DIVISOR = 16;

  private final HeapShare heap;
  private final Connection connection;

  ReadSizes(HeapShare heap, Connection connection) {
    super(1);
    this.heap = heap;
    this.connection = connection;
  }

  @Override
  public ExtendedHandle newHandle() {
    return new MaxMessageHandle() {
      @Override
      public int guess() {
        int maxBytes = Math.clamp(connection.awaitedBytes(), MAX_BYTES, MAX_AWAITED_BYTES);
        return Math.clamp(
            heap.availableBytes() / FREE_DIVISOR, ReceivedRequests.MIN_BYTES, maxBytes);
      }
    };
  }
}
