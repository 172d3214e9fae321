package dev.trimaran.server.plain;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.MessageLite;
import dev.trimaran.base.Checks;
import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.raft.client.frame.Frames;
import dev.trimaran.server.admission.ClientConnection;
import dev.trimaran.server.admission.IncomingMessage;
import dev.trimaran.server.admission.PartialInput;
import dev.trimaran.server.admission.RequestType;
import dev.trimaran.server.http.ConnectionAttributes;
import io.grpc.Attributes;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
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

  /** The heap of an open call, without its token, its request and its service's state. */
  private static final int CALL_BYTES = 1536;

  private final PlainCalls calls;
  private final int maxCalls;
  private final Map<Integer, Runnable> cancellations = new HashMap<>();
  private Attributes attributes = Attributes.EMPTY;
  private int bytesToSkip;
  private @Nullable Parts parts;

  /** The call whose request is arriving, or is waiting for memory. */
  private @Nullable Caller incoming;

  private boolean isWaitingForMemory;

  private record Parts(ClientConnection connection, FrameWriter writer, PartialInput input) {}

  /** Takes the maximum number of concurrent calls on the connection. */
  public FrameHandler(PlainCalls calls, int maxCalls) {
    this.calls = calls;
    this.maxCalls = maxCalls;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext ctx) {
    ClientConnection connection = ClientConnection.of(ctx.channel());
    var writer = new FrameWriter(ctx, connection, this::resumeReading);
    parts = new Parts(connection, writer, PartialInput.install(ctx));
    attributes = ConnectionAttributes.of(ctx.channel());
    String client = Frames.connectionId(ctx.channel().remoteAddress());
    calls.connections.put(client, attributes);
    ctx.channel()
        .closeFuture()
        .addListener(closed -> {
          calls.connections.remove(client, attributes);
          List.copyOf(cancellations.values()).forEach(Runnable::run);
          if (incoming != null) {
            incoming.release();
            incoming = null;
          }
          writer.schedule();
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
                  writer.reply(Frames.empty(Frames.GOAWAY, 0));
                  own.channel().closeFuture().addListener(closed -> promise.trySuccess());
                } else {
                  own.close(promise);
                }
              }
            });
    writer.reply(Frames.ACCEPTED.getBytes(UTF_8));
  }

  private Parts parts() {
    return Objects.requireNonNull(parts);
  }

  private boolean mustPause() {
    return isWaitingForMemory || (incoming == null && parts().writer.hasReplyBacklog());
  }

  private void resumeReading() {
    parts().input.resume();
    parts().connection.setPaused(mustPause());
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
    if (mustPause()) {
      parts().connection.setPaused(true);
    } else if (incoming != null) {
      incoming.receive(in);
    } else if (in.readableBytes() >= Frames.HEADER_BYTES) {
      startFrame(ctx, in);
    }
  }

  private void startFrame(ChannelHandlerContext ctx, ByteBuf in) {
    int start = in.readerIndex();
    int length = in.readInt();
    Checks.argument(length >= 0, "a frame has a negative length");
    byte type = in.readByte();
    int id = in.readInt();
    if (length - MAX_METADATA_BYTES > calls.maxMessageBytes) {
      rejectCall(id, length, calls.tooLarge(length));
    } else if (type == Frames.CALL) {
      int end = in.readerIndex() + length;
      String method = text(in, end);
      String token = method == null ? null : text(in, end);
      if (method == null || token == null) {
        in.readerIndex(start);
      } else {
        startCall(ctx, id, method, token, end - in.readerIndex());
        if (incoming != null) {
          incoming.receive(in);
        }
      }
    } else {
      bytesToSkip = length;
      switch (type) {
        case Frames.CANCEL -> {
          cancellations.getOrDefault(id, () -> {}).run();
          parts().writer.discard(id);
        }
        case Frames.PING -> parts().writer.reply(Frames.empty(Frames.PING, id));
        default -> throw new IllegalArgumentException("unknown frame type " + type);
      }
    }
  }

  private void startCall(
      ChannelHandlerContext ctx, int id, String method, String token, int length) {
    Checks.argument(!cancellations.containsKey(id), "a call's ID is in use");
    ClientConnection connection = parts().connection;
    RequestType type = calls.types.get(method);
    if (cancellations.size() >= maxCalls) {
      rejectCall(
          id,
          length,
          PlainCalls.notExecuted(
              "the connection has " + maxCalls + " open calls; raise --max-concurrent-streams"));
    } else if (type == null) {
      rejectCall(id, length, PlainCalls.notFound(method));
    } else if (length > type.maxBytes()) {
      rejectCall(id, length, RequestType.tooLarge(type.maxBytes(), length));
    } else if (!connection.tryOpenCall(callBytes(token), type)) {
      rejectCall(id, length, type.rejection(connection.describeCallLimit()));
    } else {
      incoming = new Caller(ctx, id, type, token, length);
    }
  }

  private static int callBytes(String token) {
    return CALL_BYTES + 3 * token.length();
  }

  private void rejectCall(int id, int unreadBytes, Status status) {
    bytesToSkip = unreadBytes;
    parts().writer.reply(end(id, status));
  }

  /**
   * Reads a text of the frame that ends at the given index, or returns null if it is incomplete.
   */
  private static @Nullable String text(ByteBuf in, int end) {
    Checks.argument(end - in.readerIndex() >= Integer.BYTES, "a call is too short");
    if (in.readableBytes() < Integer.BYTES) {
      return null;
    }
    int length = in.readInt();
    Checks.argument(
        length >= 0 && length <= Math.min(MAX_METADATA_BYTES, end - in.readerIndex()),
        "a method or token is too long");
    return in.readableBytes() < length ? null : in.readSlice(length).toString(UTF_8);
  }

  private static byte[] end(int id, Status status) {
    return Frames.end(
        id, status.getCode().value(), Objects.requireNonNullElse(status.getDescription(), ""));
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext ctx) {
    if (ctx.channel().isWritable()) {
      parts().writer.schedule();
    }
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

  private final class Caller implements PlainCall.Client, IncomingMessage.Receiver {
    private final ChannelHandlerContext ctx;
    private final int id;
    private final RequestType type;
    private final String token;
    private final IncomingMessage request;

    Caller(ChannelHandlerContext ctx, int id, RequestType type, String token, int length) {
      this.ctx = ctx;
      this.id = id;
      this.type = type;
      this.token = token;
      ClientConnection connection = parts().connection;
      request = new IncomingMessage(connection, length, connection.mayUseReserve(type), this);
    }

    void receive(ByteBuf in) {
      if (!request.reserveBuffers()) {
        awaitMemory();
        return;
      }
      request.append(in);
      if (request.missingBytes() > 0) {
        request.awaitData();
      } else if (request.reserveParsed(type, 0, false)) {
        incoming = null;
        // The call ends in a later task of the event loop.
        cancellations.put(
            id, calls.start(type.method().getFullMethodName(), token, request.toByteArray(), this));
      } else {
        awaitMemory();
      }
    }

    /** A paused connection retains the rest of its last read, so even waiting needs memory. */
    private void awaitMemory() {
      MemoryPool buffers = parts().connection.pool(Purpose.RECEIVE_BUFFERS);
      if (incoming == this && buffers.excessBytes() > 0) {
        reject(buffers.describeLimit());
      }
      isWaitingForMemory = incoming == this;
      parts().connection.setPaused(mustPause());
    }

    @Override
    public void resume() {
      isWaitingForMemory = false;
      receive(Unpooled.EMPTY_BUFFER);
      resumeReading();
    }

    @Override
    public void reject(String reason) {
      incoming = null;
      rejectCall(id, request.missingBytes(), type.rejection(reason));
      release();
    }

    @Override
    public void parsed() {
      request.parsed();
    }

    void release() {
      request.close();
      parts().connection.closeCall(callBytes(token));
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
    public void write(@Nullable MessageLite message, @Nullable Status status, Runnable onWritten) {
      FrameWriter writer = parts().writer;
      if (status == null) {
        writer.stream(new FrameWriter.Output(id, message, new byte[0], onWritten));
        return;
      }
      cancellations.remove(id);
      var last =
          new FrameWriter.Output(
              id,
              message,
              end(id, status),
              () -> {
                release();
                onWritten.run();
              });
      if (type.method().getType().serverSendsOneMessage()) {
        writer.reply(last);
      } else {
        writer.stream(last);
      }
    }
  }
}
