package dev.trimaran.cache.node.bus;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.List;

/** Reads frames that begin with their length; small ones only, until the peer has proved itself. */
abstract class BusFrames extends ByteToMessageDecoder {

  /** A table with all its definitions is the longest frame. */
  private static final int MOST_BYTES = 16 << 20;

  /** Whether the handshake is complete. */
  boolean proved;

  abstract void received(ChannelHandlerContext context, byte[] frame);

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
          || length > (proved ? MOST_BYTES : Handshake.MOST_BYTES)
          || !context.channel().isOpen()) {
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

  /** Links mend what a broken connection has lost. */
  @Override
  public final void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    context.close();
  }
}
