package dev.trimaran.server.admission;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.ByteToMessageDecoder;
import org.jspecify.annotations.Nullable;

/**
 * Shrinks and counts the input that a decoder retains between reads. One byte of an incomplete
 * frame would otherwise pin a whole read buffer on every connection.
 */
public final class PartialInput extends ChannelInboundHandlerAdapter {

  /** Buffers up to this total size are part of the cost of a connection. */
  private static final int FREE_BYTES = 4 << 10;

  private final ClientConnection connection;
  private @Nullable ChannelHandlerContext context;
  private long uncheckedBytes;
  private int retainedBytes;

  private PartialInput(ClientConnection connection) {
    this.connection = connection;
  }

  /** Takes the context of a {@link ByteToMessageDecoder}. */
  public static PartialInput install(ChannelHandlerContext decoder) {
    var input = new PartialInput(ClientConnection.of(decoder.channel()));
    ((ByteToMessageDecoder) decoder.handler()).setCumulator(input::cumulate);
    decoder.pipeline().addBefore(decoder.name(), null, input);
    return input;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext ctx) {
    context = ctx;
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    uncheckedBytes += ((ByteBuf) message).capacity();
    ctx.fireChannelRead(message);
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext ctx) {
    if (uncheckedBytes > FREE_BYTES || retainedBytes > 0) {
      shrinkAndDecode();
    }
    ctx.fireChannelReadComplete();
  }

  /** Lets a decoder that had paused continue with the input that it has retained. */
  public void resume() {
    shrinkAndDecode();
    shrinkAndDecode(); // This pass counts what the first pass has left.
  }

  /** A decoder shows its buffer only to its cumulator, which an empty read invokes. */
  private void shrinkAndDecode() {
    uncheckedBytes = 0;
    if (context != null && context.channel().isActive()) {
      context.fireChannelRead(Unpooled.EMPTY_BUFFER);
    }
  }

  private ByteBuf cumulate(ByteBufAllocator allocator, ByteBuf retained, ByteBuf added) {
    if (added != Unpooled.EMPTY_BUFFER) {
      return ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(allocator, retained, added);
    }
    int bytes = retained.readableBytes();
    connection.inputChanged(bytes - retainedBytes);
    retainedBytes = bytes;
    if (retained.capacity() == bytes) {
      return retained;
    }
    ByteBuf exact = allocator.buffer(bytes).writeBytes(retained);
    retained.release();
    return exact;
  }
}
