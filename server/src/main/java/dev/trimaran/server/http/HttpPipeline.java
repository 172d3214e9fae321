package dev.trimaran.server.http;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.timeout.IdleStateHandler;
import java.util.ArrayList;
import java.util.List;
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
   * Installs the HTTP/1.1 handlers, and removes all other handlers except the TLS handler and the
   * handler that owns {@code ctx}.
   */
  void install(ChannelHandlerContext ctx) {
    ChannelPipeline pipeline = ctx.pipeline();
    List<ChannelHandler> others = new ArrayList<>();
    pipeline.forEach(entry -> {
      if (entry.getValue() != ctx.handler() && !(entry.getValue() instanceof SslHandler)) {
        others.add(entry.getValue());
      }
    });
    others.forEach(pipeline::remove);
    add(pipeline);
  }

  private void add(ChannelPipeline pipeline) {
    HttpDecoderConfig config =
        new HttpDecoderConfig()
            .setMaxInitialLineLength(limits.lineBytes())
            .setMaxHeaderSize(limits.headerBytes());
    HttpBackpressure reads = new HttpBackpressure();
    pipeline.addLast(reads);
    pipeline.addLast(new IdleStateHandler(0, 0, limits.idle().toMillis(), TimeUnit.MILLISECONDS));
    pipeline.addLast(new HttpServerCodec(config));
    pipeline.addLast(new HttpObjectAggregator(limits.bodyBytes()));
    HttpHandler handler = new HttpHandler(routes, reads);
    pipeline.addLast(handler, handler.gracefulClose());
  }

  /** Returns the initializer for a TCP port that serves only HTTP/1.1. */
  ChannelInitializer<Channel> initializer() {
    return new ChannelInitializer<>() {
      @Override
      protected void initChannel(Channel channel) {
        if (ConnectionLimit.INSTANCE.admit(channel)) {
          add(channel.pipeline());
        }
      }
    };
  }
}
