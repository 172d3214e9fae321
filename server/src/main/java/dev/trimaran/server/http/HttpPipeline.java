package dev.trimaran.server.http;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.timeout.IdleStateHandler;
import java.util.concurrent.TimeUnit;

/** The handlers of an HTTP/1.1 connection. */
final class HttpPipeline {

  private final HttpRoutes routes;
  private final HttpLimits limits;

  HttpPipeline(HttpRoutes routes, HttpLimits limits) {
    this.routes = routes;
    this.limits = limits;
  }

  /**
   * Replaces the handlers after {@code ctx}, which belong to gRPC, with the HTTP/1.1 handlers. The
   * handlers before it belong to TLS.
   */
  void install(ChannelHandlerContext ctx) {
    ChannelPipeline pipeline = ctx.pipeline();
    while (pipeline.last() != ctx.handler()) {
      pipeline.removeLast();
    }
    add(pipeline);
  }

  private void add(ChannelPipeline pipeline) {
    HttpBackpressure reads = new HttpBackpressure();
    pipeline.addLast(reads);
    pipeline.addLast(new IdleStateHandler(0, 0, limits.idle().toMillis(), TimeUnit.MILLISECONDS));
    pipeline.addLast(codec(limits));
    pipeline.addLast(new HttpObjectAggregator(limits.bodyBytes()));
    HttpHandler handler = new HttpHandler(routes, reads);
    pipeline.addLast(handler, handler.gracefulClose());
  }

  static HttpServerCodec codec(HttpLimits limits) {
    return new HttpServerCodec(
        new HttpDecoderConfig()
            .setMaxInitialLineLength(limits.lineBytes())
            .setMaxHeaderSize(limits.headerBytes()));
  }

  /** Returns the initializer for a TCP port that serves only HTTP/1.1. */
  ChannelInitializer<Channel> initializer(PortTls tls) {
    return new ChannelInitializer<>() {
      @Override
      protected void initChannel(Channel channel) {
        if (ConnectionLimit.INSTANCE.admit(channel)) {
          tls.install(channel, limits);
          add(channel.pipeline());
        }
      }
    };
  }
}
