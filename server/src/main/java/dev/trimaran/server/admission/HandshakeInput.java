package dev.trimaran.server.admission;

import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.Reservation;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;

/**
 * Counts what a TLS connection receives before its first byte of application data, and closes the
 * connection if that does not fit. The timeout of the handshake limits how long this memory is
 * held.
 */
final class HandshakeInput extends ChannelInboundHandlerAdapter {

  /** The cost of a connection covers an ordinary handshake with a client certificate. */
  static final int FREE_BYTES = 8 << 10;

  /** The JDK collects a handshake message of up to this size on the heap. */
  private static final int MAX_MESSAGE_BYTES = 32 << 10;

  private final Admission admission;
  private final Reservation buffers;
  private final Reservation heap;
  private long receivedBytes;

  HandshakeInput(Admission admission) {
    this.admission = admission;
    buffers = admission.buffers.pool.newReservation();
    heap = admission.heap.pool.newReservation();
  }

  /** TLS gets a copy, because an incomplete record would pin the whole read buffer. */
  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    ByteBuf input = (ByteBuf) message;
    receivedBytes += input.readableBytes();
    try {
      ctx.fireChannelRead(input.copy());
    } finally {
      input.release();
    }
    if (receivedBytes > FREE_BYTES && !ctx.isRemoved() && !tryReserve()) {
      ctx.close();
    }
  }

  /** The decoder's buffer doubles as it grows. */
  private boolean tryReserve() {
    return tryResize(buffers, admission.buffers.pool, 2 * receivedBytes)
        && tryResize(heap, admission.heap.pool, Math.min(receivedBytes, MAX_MESSAGE_BYTES));
  }

  /** Leaves the memory for small reservations to requests. */
  private static boolean tryResize(Reservation reservation, MemoryPool pool, long bytes) {
    if (bytes - reservation.bytes() > pool.availableBytes()) {
      pool.countDenial();
      return false;
    }
    reservation.set(bytes);
    return true;
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext ctx) {
    buffers.close();
    heap.close();
  }
}
