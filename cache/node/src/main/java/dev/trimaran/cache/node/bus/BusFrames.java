package dev.trimaran.cache.node.bus;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.io.IOException;
import java.util.List;

/**
 * Reads and writes length-prefixed frames. Until the peer has authenticated, only small frames are
 * accepted, so that a stranger cannot make the node allocate much memory.
 */
abstract class BusFrames extends ByteToMessageDecoder {

  /** The limit leaves room for the longest frame, an ownership table with all its definitions. */
  private static final int MAX_FRAME_BYTES = 16 << 20;

  final TcpBus bus;

  /** Whether the handshake is complete. */
  boolean authenticated;

  BusFrames(TcpBus bus) {
    this.bus = bus;
  }

  abstract void received(ChannelHandlerContext context, byte[] frame);

  /** Called before the connection is closed because of a frame with an impossible length. */
  void invalidLength(ChannelHandlerContext context, int length) {
    if (authenticated) {
      bus.warn(
          TcpBus.Warning.BAD_FRAME,
          "closed the connection to the node at %s: it sent a frame of %s bytes, and the limit is %s"
              .formatted(
                  context.channel().remoteAddress(),
                  Integer.toUnsignedString(length),
                  MAX_FRAME_BYTES));
    }
  }

  static void write(Channel channel, byte[] frame) {
    ByteBuf out = channel.alloc().ioBuffer(Integer.BYTES + frame.length);
    channel.write(out.writeInt(frame.length).writeBytes(frame), channel.voidPromise());
  }

  static void send(Channel channel, byte[] frame) {
    write(channel, frame);
    channel.flush();
  }

  @Override
  protected final void decode(ChannelHandlerContext context, ByteBuf in, List<Object> unused) {
    while (in.readableBytes() >= Integer.BYTES) {
      int length = in.getInt(in.readerIndex());
      if (length < 0
          || length > (authenticated ? MAX_FRAME_BYTES : Handshake.MAX_FRAME_BYTES)
          || !context.channel().isOpen()) {
        if (context.channel().isOpen()) {
          invalidLength(context, length);
        }
        in.skipBytes(in.readableBytes());
        context.close();
        return;
      }
      if (in.readableBytes() - Integer.BYTES < length) {
        return;
      }
      byte[] frame = new byte[length];
      in.skipBytes(Integer.BYTES).readBytes(frame);
      received(context, frame);
    }
  }

  /**
   * Closes the connection; the cluster's links send lost frames again. An I/O error is normal when
   * a node restarts, so only other exceptions are logged.
   */
  @Override
  public final void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    if (!(cause instanceof IOException)) {
      bus.warn(
          TcpBus.Warning.BAD_FRAME,
          "closed the connection to the node at "
              + context.channel().remoteAddress()
              + ": "
              + cause);
    }
    context.close();
  }
}
