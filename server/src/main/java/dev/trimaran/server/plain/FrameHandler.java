package dev.trimaran.server.plain;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.primitives.Bytes;
import dev.trimaran.base.Checks;
import dev.trimaran.raft.client.frame.Frames;
import dev.trimaran.server.http.ConnectionAttributes;
import io.grpc.Attributes;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Serves one connection that carries {@link Frames}, from the end of its greeting. */
public final class FrameHandler extends ByteToMessageDecoder {
  /** The room for a call's method and token. It is gRPC's limit for headers. */
  private static final int MAX_METADATA_BYTES = 8 << 10;

  private final PlainCalls calls;
  private final int maxCalls;
  private final Map<Integer, Runnable> cancellations = new HashMap<>();
  private Attributes attributes = Attributes.EMPTY;
  private int bytesToSkip;
  private boolean isFlushScheduled;

  /** Takes the maximum number of concurrent calls on the connection. */
  public FrameHandler(PlainCalls calls, int maxCalls) {
    this.calls = calls;
    this.maxCalls = maxCalls;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext ctx) {
    attributes = ConnectionAttributes.of(ctx.channel());
    String client = Frames.connectionId(ctx.channel().remoteAddress());
    calls.connections.put(client, attributes);
    ctx.channel()
        .closeFuture()
        .addListener(closed -> {
          calls.connections.remove(client, attributes);
          List.copyOf(cancellations.values()).forEach(Runnable::run);
        });
    ctx.pipeline()
        .addLast(
            new ChannelOutboundHandlerAdapter() {
              /**
               * A graceful stop closes the channel at its start. The client closes after its last
               * reply.
               */
              @Override
              public void close(ChannelHandlerContext own, ChannelPromise promise) {
                if (calls.isDraining()) {
                  send(ctx, Frames.empty(Frames.GOAWAY, 0));
                  own.channel().closeFuture().addListener(closed -> promise.trySuccess());
                } else {
                  own.close(promise);
                }
              }
            });
    send(ctx, Frames.ACCEPTED.getBytes(UTF_8));
  }

  @Override
  protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) {
    if (bytesToSkip > 0 || !ctx.channel().isActive()) {
      int skipped =
          bytesToSkip > 0 ? Math.min(bytesToSkip, in.readableBytes()) : in.readableBytes();
      in.skipBytes(skipped);
      bytesToSkip -= skipped;
      return;
    }
    if (in.readableBytes() < Frames.HEADER_BYTES) {
      return;
    }
    int length = in.getInt(in.readerIndex());
    Checks.argument(length >= 0, "a frame has a negative length");
    boolean isTooLarge = length - MAX_METADATA_BYTES > calls.maxMessageBytes;
    if (!isTooLarge && in.readableBytes() - Frames.HEADER_BYTES < length) {
      return;
    }
    byte type = in.skipBytes(Integer.BYTES).readByte();
    int id = in.readInt();
    if (isTooLarge) {
      bytesToSkip = length;
      send(ctx, end(id, calls.tooLarge(length)));
      return;
    }
    ByteBuf body = in.readSlice(length);
    switch (type) {
      case Frames.CALL -> call(ctx, id, body);
      case Frames.CANCEL -> cancellations.getOrDefault(id, () -> {}).run();
      case Frames.PING -> send(ctx, Frames.empty(Frames.PING, id));
      default -> throw new IllegalArgumentException("unknown frame type " + type);
    }
  }

  private void call(ChannelHandlerContext ctx, int id, ByteBuf body) {
    Checks.argument(!cancellations.containsKey(id), "a call's ID is in use");
    if (cancellations.size() >= maxCalls) {
      send(
          ctx,
          end(
              id,
              PlainCalls.notExecuted(
                  "the connection has "
                      + maxCalls
                      + " open calls; raise --max-concurrent-streams")));
      return;
    }
    String method = text(body);
    String token = text(body);
    cancellations.put(id, () -> {}); // The call can end before start returns.
    cancellations.replace(
        id, calls.start(method, token, ByteBufUtil.getBytes(body), new Caller(ctx, id)));
  }

  private static String text(ByteBuf body) {
    int length = body.readInt();
    Checks.argument(length <= MAX_METADATA_BYTES, "a method or token is too long");
    return body.readSlice(length).toString(UTF_8);
  }

  private static byte[] end(int id, Status status) {
    return Frames.end(
        id, status.getCode().value(), Objects.requireNonNullElse(status.getDescription(), ""));
  }

  /** The replies that are already queued on the event loop share one flush. */
  private ChannelFuture send(ChannelHandlerContext ctx, byte[] frames) {
    ChannelFuture written = ctx.write(Unpooled.wrappedBuffer(frames));
    if (!isFlushScheduled) {
      isFlushScheduled = true;
      ctx.executor()
          .execute(() -> {
            isFlushScheduled = false;
            ctx.flush();
          });
    }
    return written;
  }

  /** Stops reading from a client that does not read its replies. */
  @Override
  public void channelWritabilityChanged(ChannelHandlerContext ctx) {
    ctx.channel().config().setAutoRead(ctx.channel().isWritable());
  }

  /**
   * The inherited method would read on, because this decoder passes no messages to another handler.
   */
  @Override
  public void channelReadComplete(ChannelHandlerContext ctx) {
    discardSomeReadBytes();
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    LoggerFactory.getLogger(FrameHandler.class).debug("closing {}", ctx.channel(), cause);
    ctx.close();
  }

  private final class Caller implements PlainCall.Client {
    private final ChannelHandlerContext ctx;
    private final int id;

    Caller(ChannelHandlerContext ctx, int id) {
      this.ctx = ctx;
      this.id = id;
    }

    @Override
    public Attributes connection() {
      return attributes;
    }

    @Override
    public Executor executor(MethodDescriptor<?, ?> method) {
      return ctx.executor();
    }

    @Override
    public void write(byte @Nullable [] message, @Nullable Status status, Runnable onWritten) {
      byte[] frames = message == null ? new byte[0] : Frames.message(id, message);
      if (status != null) {
        cancellations.remove(id);
        frames = Bytes.concat(frames, end(id, status));
      }
      send(ctx, frames).addListener(written -> onWritten.run());
    }
  }
}
