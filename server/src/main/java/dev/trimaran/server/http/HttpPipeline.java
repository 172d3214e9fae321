package dev.trimaran.server.http;

import dev.trimaran.server.admission.ClientConnection;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.timeout.IdleStateHandler;
import java.util.concurrent.TimeUnit;

/** Adds the handlers of an HTTP/1.1 connection. */
final class HttpPipeline {

  private HttpPipeline() {}

  static void addRoutes(ChannelPipeline pipeline, HttpLimits limits, HttpRoutes routes) {
    var handler = new RouteHandler(routes, ClientConnection.of(pipeline.channel()));
    var admission =
        new RequestAdmission(pipeline.channel(), handler.backpressure, limits.bodyBytes());
    pipeline.addLast(
        handler.backpressure,
        idleTimer(limits),
        admission.partialHead,
        codec(limits),
        admission,
        new HttpObjectAggregator(limits.bodyBytes()),
        handler,
        handler.gracefulClose());
  }

  /**
   * The idle timer sees only complete requests here, so a client cannot hold one of the port's few
   * connections by sending slowly.
   */
  static void addBlocking(
      ChannelPipeline pipeline, HttpLimits limits, BlockingExchange.Responder responder) {
    var handler = new BlockingHandler(responder);
    int keptBytes = limits.bodyBytes() + 1;
    var admission = new RequestAdmission(pipeline.channel(), handler.backpressure, keptBytes);
    pipeline.addLast(
        handler.backpressure,
        admission.partialHead,
        codec(limits),
        new BodyTruncator(keptBytes),
        admission,
        new HttpObjectAggregator(keptBytes),
        idleTimer(limits),
        handler);
  }

  private static IdleStateHandler idleTimer(HttpLimits limits) {
    return new IdleStateHandler(0, 0, limits.idle().toMillis(), TimeUnit.MILLISECONDS);
  }

  private static HttpServerCodec codec(HttpLimits limits) {
    return new HttpServerCodec(
        new HttpDecoderConfig()
            .setMaxInitialLineLength(limits.lineBytes())
            .setMaxHeaderSize(limits.headerBytes()));
  }

  /** Discards the end of a long body. See {@link BlockingExchange#body}. */
  private static final class BodyTruncator extends ChannelInboundHandlerAdapter {

    private final int maxBytes;
    private int remainingBytes;

    BodyTruncator(int maxBytes) {
      this.maxBytes = maxBytes;
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object part) {
      if (part instanceof HttpRequest request) {
        // The aggregator would reject the request because of its declared length.
        request.headers().remove(HttpHeaderNames.CONTENT_LENGTH);
        remainingBytes = maxBytes;
      }
      if (part instanceof HttpContent content) {
        ByteBuf bytes = content.content();
        int kept = Math.min(bytes.readableBytes(), remainingBytes);
        bytes.writerIndex(bytes.readerIndex() + kept);
        remainingBytes -= kept;
      }
      ctx.fireChannelRead(part);
    }
  }
}
