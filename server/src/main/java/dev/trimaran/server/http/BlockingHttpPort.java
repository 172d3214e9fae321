package dev.trimaran.server.http;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpServerExpectContinueHandler;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A TCP port that serves HTTP/1.1 and handles each request on a virtual thread, where the handler
 * may block.
 *
 * <p>The JDK's HTTP server has the same programming model. It is not used because it cannot accept
 * TLS and clear text on one port, report why a handshake failed, or close the connection of a
 * client whose certificate has been revoked. This port gets all of that from {@link PortTls}.
 */
public final class BlockingHttpPort implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(BlockingHttpPort.class);

  /** Handles the requests of a port. An exception closes the request's connection. */
  @FunctionalInterface
  public interface Handler {
    void handle(BlockingExchange exchange) throws IOException, InterruptedException;
  }

  private final EventLoopGroup loop =
      new MultiThreadIoEventLoopGroup(
          1, new DefaultThreadFactory("blocking-http"), NioIoHandler.newFactory());
  private final ChannelGroup connections = new DefaultChannelGroup(loop.next());
  private final HttpLimits limits;
  private final Handler handler;
  private final Channel listener;

  /**
   * Binds the address and starts serving.
   *
   * @param limits the limits of a request; {@link HttpLimits#idle} is the time that a client has to
   *     send each complete request
   * @param maxConnections the maximum number of connections; further connections are closed
   * @throws IOException if the address cannot be bound
   */
  public BlockingHttpPort(
      InetSocketAddress address,
      PortTls tls,
      HttpLimits limits,
      int maxConnections,
      Handler handler)
      throws IOException {
    this.limits = limits;
    this.handler = handler;
    ChannelFuture bound =
        new ServerBootstrap()
            .group(loop)
            .channel(NioServerSocketChannel.class)
            .childHandler(
                new ChannelInitializer<Channel>() {
                  @Override
                  protected void initChannel(Channel channel) {
                    if (connections.size() >= maxConnections) {
                      channel.close();
                    } else if (ConnectionLimit.INSTANCE.admit(channel)) {
                      accept(channel, tls);
                    }
                  }
                })
            .bind(address)
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      stopLoop();
      throw new IOException(bound.cause().getMessage(), bound.cause());
    }
    listener = bound.channel();
  }

  private void accept(Channel channel, PortTls tls) {
    connections.add(channel);
    tls.install(channel, limits);
    var backpressure = new HttpBackpressure();
    channel
        .pipeline()
        .addLast(
            backpressure,
            HttpPipeline.codec(limits),
            new HttpServerExpectContinueHandler(),
            new Requests(backpressure));
  }

  public InetSocketAddress address() {
    return (InetSocketAddress) listener.localAddress();
  }

  @Override
  public void close() {
    if (!loop.isShuttingDown()) {
      listener.close().awaitUninterruptibly();
      connections.close();
      stopLoop();
    }
  }

  private void stopLoop() {
    loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
  }

  /** Assembles the requests of one connection, and runs their handlers one after another. */
  private final class Requests extends SimpleChannelInboundHandler<HttpObject> {

    private final HttpBackpressure backpressure;

    /** The unanswered requests. The first request is being handled. */
    private final ArrayDeque<BlockingExchange> unanswered = new ArrayDeque<>();

    private ByteArrayOutputStream body = new ByteArrayOutputStream();
    private @Nullable HttpRequest head;
    private @Nullable Future<?> timeout;

    Requests(HttpBackpressure backpressure) {
      this.backpressure = backpressure;
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
      startTimeout(ctx);
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
      cancelTimeout();
    }

    @Override
    protected void channelRead0(ChannelHandlerContext ctx, HttpObject part) {
      if (part.decoderResult().isFailure()) {
        HttpReply reply = HttpHandler.malformedRequestReply(part.decoderResult().cause());
        var unused =
            unanswered.isEmpty() ? HttpHandler.write(ctx, reply, false, false) : ctx.close();
        return;
      }
      if (part instanceof HttpRequest request) {
        head = request;
      }
      if (part instanceof HttpContent content) {
        ByteBuf bytes = content.content();
        int wanted = Math.min(bytes.readableBytes(), limits.bodyBytes() + 1 - body.size());
        body.writeBytes(ByteBufUtil.getBytes(bytes, bytes.readerIndex(), wanted));
      }
      if (part instanceof LastHttpContent && head != null) {
        cancelTimeout();
        backpressure.requestStarted(ctx, false);
        unanswered.add(new BlockingExchange(ctx.channel(), head, body.toByteArray()));
        body = new ByteArrayOutputStream();
        if (unanswered.size() == 1) {
          handleFirst(ctx);
        }
      }
    }

    private void handleFirst(ChannelHandlerContext ctx) {
      BlockingExchange exchange = unanswered.getFirst();
      Thread.startVirtualThread(() -> {
        boolean isReusable = false;
        try {
          handler.handle(exchange);
          isReusable = exchange.finish();
        } catch (IOException | InterruptedException e) {
          LOG.debug("an HTTP request was aborted: {}", e.toString());
        } finally {
          finished(ctx, isReusable);
        }
      });
    }

    private void finished(ChannelHandlerContext ctx, boolean isReusable) {
      try {
        ctx.executor().execute(isReusable ? () -> handleNext(ctx) : ctx::close);
      } catch (RejectedExecutionException e) {
        // The port has been closed, and its connections with it.
      }
    }

    private void handleNext(ChannelHandlerContext ctx) {
      if (!ctx.channel().isActive()) {
        return;
      }
      unanswered.removeFirst();
      backpressure.requestFinished(ctx);
      if (unanswered.isEmpty()) {
        startTimeout(ctx);
      } else {
        handleFirst(ctx);
      }
    }

    private void startTimeout(ChannelHandlerContext ctx) {
      timeout =
          ctx.executor()
              .schedule(() -> ctx.close(), limits.idle().toMillis(), TimeUnit.MILLISECONDS);
    }

    private void cancelTimeout() {
      if (timeout != null) {
        timeout.cancel(false);
      }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
      LOG.debug("an HTTP connection failed: {}", cause.toString());
      ctx.close();
    }
  }
}
