package dev.trimaran.cache.node.listener;

import io.netty.channel.DefaultMaxMessagesRecvByteBufAllocator;

/** Reads less from a socket as memory runs out, because a paused client keeps what was read. */
final class ReadSizes extends DefaultMaxMessagesRecvByteBufAllocator {

  private static final int MAX_BYTES = 64 << 10;

  /** One read may take this fraction of the free memory. */
  private static final int FREE_DIVISOR = 16;

  private final HeapShare heap;

  ReadSizes(HeapShare heap) {
    super(1);
    this.heap = heap;
  }

  @Override
  public ExtendedHandle newHandle() {
    return new MaxMessageHandle() {
      @Override
      public int guess() {
        return Math.clamp(
            heap.availableBytes() / FREE_DIVISOR, ReceivedRequests.MIN_BYTES, MAX_BYTES);
      }
    };
  }
}
