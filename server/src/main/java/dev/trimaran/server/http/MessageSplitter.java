package dev.trimaran.server.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufHolder;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import java.security.SecureRandom;

/**
 * Lets a service send many gRPC messages in a single write.
 *
 * <p>The service builds a <em>pack</em>, which is a marker followed by the messages, each with its
 * own length prefix. gRPC treats the pack as one message and puts another length prefix in front of
 * it. This handler removes that outer prefix and the marker before the data is split into HTTP/2
 * frames, so the client sees the individual messages.
 *
 * <p>An ordinary message cannot be mistaken for a pack. The marker's first byte is zero, and no
 * protobuf message starts with that byte. The remaining bytes are random and never leave this
 * process.
 */
@ChannelHandler.Sharable
public final class MessageSplitter extends ChannelOutboundHandlerAdapter {

  static final MessageSplitter HANDLER = new MessageSplitter();

  /** The size of gRPC's message prefix: a compression flag (u8) and the length (u32). */
  private static final int PREFIX_BYTES = 5;

  private final long first;
  private final long second;

  private MessageSplitter() {
    var random = new SecureRandom();
    first = random.nextLong() >>> Byte.SIZE;
    second = random.nextLong();
  }

  /** Returns the 16-byte marker that starts a pack, as two big-endian {@code long} values. */
  public static long[] mark() {
    return new long[] {HANDLER.first, HANDLER.second};
  }

  @Override
  public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
    if (message instanceof ByteBufHolder holder) {
      ByteBuf content = holder.content();
      int mark = content.readerIndex() + PREFIX_BYTES;
      if (content.readableBytes() >= PREFIX_BYTES + 2 * Long.BYTES
          && content.getLong(mark) == first
          && content.getLong(mark + Long.BYTES) == second) {
        content.skipBytes(PREFIX_BYTES + 2 * Long.BYTES);
      }
    }
    ctx.write(message, promise);
  }
}
