package dev.trimaran.server.http;

import dev.trimaran.base.file.PemFile;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.timeout.ReadTimeoutHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Answers HTTP/1.1 requests on an address until the server that owns the address has started.
 *
 * <p>An HTTP/2 connection is closed before its handshake completes. A gRPC client therefore never
 * considers this node connected, and sends its calls to the other nodes.
 */
public final class StartupPort implements AutoCloseable {

  /** What the port says. */
  @FunctionalInterface
  public interface Answers {

    /** The reply to a request, or null to close the connection without one. */
    @Nullable HttpReply to(String method, String uri);
  }

  private final EventLoopGroup loop;

  private StartupPort(EventLoopGroup loop) {
    this.loop = loop;
  }

  /**
   * Binds and serves.
   *
   * @param identity the certificate and key for TLS; null for plain text
   * @throws IOException when the address cannot be bound
   */
  public static StartupPort open(
      InetSocketAddress address,
      PemFile.@Nullable Identity identity,
      HttpLimits limits,
      Answers answers)
      throws IOException {
    SslContext tls =
        identity == null
            ? null
            : SslContextBuilder.forServer(identity.key(), identity.chain())
                .sslProvider(SslProvider.JDK)
                .build();
    var threads = new DefaultThreadFactory("startup-probes", true);
    var port =
        new StartupPort(new MultiThreadIoEventLoopGroup(1, threads, NioIoHandler.newFactory()));
    ChannelFuture bound =
        new ServerBootstrap()
            .group(port.loop)
            .channel(NioServerSocketChannel.class)
            .childHandler(initializer(tls, limits, answers))
            .bind(address)
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      port.close();
      throw new IOException("cannot listen on " + address, bound.cause());
    }
    return port;
  }

  private static ChannelInitializer<Channel> initializer(
      @Nullable SslContext tls, HttpLimits limits, Answers answers) {
    return new ChannelInitializer<>() {
      @Override
      protected void initChannel(Channel channel) {
        if (!ConnectionLimit.OF_PROCESS.admit(channel)) {
          return;
        }
        if (tls != null) {
          channel.pipeline().addLast(tls.newHandler(channel.alloc()));
        }
        channel
            .pipeline()
            .addLast(new ReadTimeoutHandler(limits.firstBytes().toMillis(), TimeUnit.MILLISECONDS))
            .addLast(new HttpServerCodec())
            .addLast(new HttpObjectAggregator(limits.bodyBytes()))
            .addLast(new Responder(answers));
      }
    };
  }

  /** Answers one request and closes the connection, so that no client keeps it in a pool. */
  private static final class Responder extends SimpleChannelInboundHandler<FullHttpRequest> {

    private final Answers answers;

    Responder(Answers answers) {
      this.answers = answers;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext ctx, FullHttpRequest request) {
      boolean isHttp1 =
          request.decoderResult().isSuccess() && request.protocolVersion().majorVersion() == 1;
      HttpReply reply = isHttp1 ? answers.to(request.method().name(), request.uri()) : null;
      if (reply == null) {
        ctx.close();
        return;
      }
      var unused = HttpHandler.write(ctx, reply, request.method().equals(HttpMethod.HEAD), false);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
      ctx.close();
    }
  }

  /** The address is free when this returns. */
  @Override
  public void close() {
    loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
  }
}
