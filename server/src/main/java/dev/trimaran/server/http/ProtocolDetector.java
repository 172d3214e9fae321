package dev.trimaran.server.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.raft.client.frame.Frames;
import dev.trimaran.server.admission.Admission;
import dev.trimaran.server.admission.ClientConnection;
import io.grpc.Attributes;
import io.grpc.netty.InternalProtocolNegotiationEvent;
import io.grpc.netty.ProtocolNegotiationEvent;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.group.ChannelGroup;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Detects a connection's protocol, installs the handlers for it, and passes on the bytes read so
 * far.
 */
final class ProtocolDetector extends ByteToMessageDecoder {

  /**
   * The start of the HTTP/2 connection preface (RFC 9113 section 3.4). No HTTP/1.1 method starts
   * this way.
   */
  private static final byte[] PREFACE = {'P', 'R', 'I', ' '};

  private static final byte[] GREETING = Frames.GREETING.getBytes(UTF_8);

  private final PortTls tls;
  private final Optional<Supplier<ChannelHandler>> frames;
  private final Supplier<ChannelHandler> grpc;
  private final HttpRoutes routes;
  private final HttpLimits limits;
  private final ChannelGroup open;
  private final Admission admission;
  private final Attributes grpcAttributes;
  private boolean isProbe;
  private @Nullable ProtocolNegotiationEvent negotiation;
  private boolean decided;

  ProtocolDetector(
      PortTls tls,
      Supplier<ChannelHandler> grpc,
      Optional<Supplier<ChannelHandler>> frames,
      HttpRoutes routes,
      HttpLimits limits,
      ChannelGroup open,
      Admission admission,
      Attributes grpcAttributes) {
    this.admission = admission;
    this.grpcAttributes = grpcAttributes;
    this.tls = tls;
    this.grpc = grpc;
    this.frames = frames;
    this.routes = routes;
    this.limits = limits;
    this.open = open;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext ctx) {
    if (!admission.admit(ctx.channel(), tls.listener().isPresent())) {
      decided = true;
      return;
    }
    open.add(ctx.channel());
    isProbe = ClientConnection.of(ctx.channel()).isProbe();
    if (isProbe) {
      tls.install(ctx.channel(), limits);
    } else {
      tls.installWithHttp2(ctx.channel(), limits);
    }
    Future<?> timeout =
        ctx.executor()
            .schedule(
                () -> {
                  if (!decided) {
                    ctx.close();
                  }
                },
                limits.firstBytes().toMillis(),
                TimeUnit.MILLISECONDS);
    // The task would keep the handlers of a closed connection on the heap.
    ctx.channel().closeFuture().addListener(_ -> timeout.cancel(false));
  }

  /**
   * Saves the protocol negotiation event, which the gRPC server fires only once. The event is fired
   * again after the gRPC handlers have been installed.
   */
  @Override
  public void userEventTriggered(ChannelHandlerContext ctx, Object event) throws Exception {
    if (!decided && event instanceof ProtocolNegotiationEvent fired) {
      negotiation = fired;
    } else {
      super.userEventTriggered(ctx, event);
    }
  }

  @Override
  protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) {
    if (decided) {
      return;
    }
    if (!isProbe && frames.isPresent() && mayStartWith(in, GREETING)) {
      if (in.readableBytes() >= GREETING.length) {
        decided = true;
        in.skipBytes(GREETING.length);
        removeGrpc(ctx);
        ctx.pipeline().addLast(frames.get().get()).remove(this);
      }
    } else if (!mayStartWith(in, PREFACE)) {
      handleNonHttp2(ctx, in);
    } else if (isProbe) {
      decided = true;
      ctx.close();
    } else if (in.readableBytes() >= PREFACE.length) {
      decided = true;
      ctx.pipeline().addAfter(ctx.name(), null, grpc.get());
      ctx.pipeline().addLast(MessageSplitter.HANDLER);
      if (negotiation != null) {
        Attributes attributes =
            InternalProtocolNegotiationEvent.getAttributes(negotiation).toBuilder()
                .setAll(grpcAttributes)
                .setAll(ConnectionAttributes.of(ctx.channel()))
                .build();
        ctx.fireUserEventTriggered(
            InternalProtocolNegotiationEvent.withAttributes(negotiation, attributes));
      }
      ctx.pipeline().remove(this);
    }
  }

  private void handleNonHttp2(ChannelHandlerContext ctx, ByteBuf in) {
    decided = true;
    byte first = in.getByte(in.readerIndex());
    if (first < 'A' || first > 'Z') {
      in.skipBytes(in.readableBytes());
      ctx.close();
      return;
    }
    removeGrpc(ctx);
    HttpPipeline.addRoutes(ctx.pipeline(), limits, routes);
    ctx.pipeline().remove(this);
  }

  private static boolean mayStartWith(ByteBuf in, byte[] prefix) {
    for (int i = 0; i < Math.min(in.readableBytes(), prefix.length); i++) {
      if (in.getByte(in.readerIndex() + i) != prefix[i]) {
        return false;
      }
    }
    return true;
  }

  /** The handlers after this one belong to gRPC, and the handlers before it to TLS. */
  private void removeGrpc(ChannelHandlerContext ctx) {
    while (ctx.pipeline().last() != this) {
      ctx.pipeline().removeLast();
    }
  }
}
