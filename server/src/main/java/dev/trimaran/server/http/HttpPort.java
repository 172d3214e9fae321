package dev.trimaran.server.http;

import dev.trimaran.base.hosting.Hosting;
import dev.trimaran.server.admission.Admission;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * A TCP port that serves only HTTP/1.1, on its own event loop.
 *
 * <p>The JDK's HTTP server is not used because it cannot accept TLS and clear text on one port,
 * report why a handshake failed, or close the connection of a client whose certificate has been
 * revoked. This port gets all of that from {@link PortTls}.
 */
public final class HttpPort implements AutoCloseable {

  private final ServerSocketChannel socket = ServerSocketChannel.open();
  private final EventLoopGroup loop =
      new MultiThreadIoEventLoopGroup(
          1, new DefaultThreadFactory("http", Hosting.isGuest()), NioIoHandler.newFactory());
  private final ChannelGroup connections = new DefaultChannelGroup(loop.next());
  private final Channel listener;

  private HttpPort(
      InetSocketAddress address, PortTls tls, Admission admission, Consumer<Channel> addHandlers)
      throws IOException {
    ChannelFactory<NioServerSocketChannel> factory = () -> new NioServerSocketChannel(socket);
    ChannelFuture bound =
        new ServerBootstrap()
            .group(loop)
            .channelFactory(factory)
            .childHandler(
                new ChannelInitializer<Channel>() {
                  @Override
                  protected void initChannel(Channel channel) {
                    if (admission.admit(channel, tls.listener().isPresent())) {
                      connections.add(channel);
                      addHandlers.accept(channel);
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

  /**
   * Binds the address and serves routes, which must not block.
   *
   * @throws IOException if the address cannot be bound
   */
  public static HttpPort open(
      InetSocketAddress address, PortTls tls, HttpRoutes routes, Admission admission)
      throws IOException {
    return new HttpPort(
        address,
        tls,
        admission,
        channel -> {
          tls.install(channel, HttpLimits.DEFAULT);
          HttpPipeline.addRoutes(channel.pipeline(), HttpLimits.DEFAULT, routes);
        });
  }

  /**
   * Binds the address and handles each request on a virtual thread.
   *
   * @param limits the limits of a request; {@link HttpLimits#idle} is the time that a client has to
   *     send each complete request
   * @throws IOException if the address cannot be bound
   */
  public static HttpPort openBlocking(
      InetSocketAddress address,
      PortTls tls,
      HttpLimits limits,
      Admission admission,
      BlockingExchange.Responder responder)
      throws IOException {
    return new HttpPort(
        address,
        tls,
        admission,
        channel -> {
          tls.install(channel, limits);
          HttpPipeline.addBlocking(channel.pipeline(), limits, responder);
        });
  }

  public InetSocketAddress address() {
    return (InetSocketAddress) listener.localAddress();
  }

  /**
   * Frees the address, and closes this port once its open connections have ended. Call this method
   * once, instead of {@link #close}.
   */
  public void drain() {
    unbind();
    connections.newCloseFuture().addListener(_ -> stopLoop());
  }

  /** Frees the address and closes all connections. */
  @Override
  public void close() {
    if (!loop.isShuttingDown()) {
      unbind();
      connections.close();
      stopLoop();
    }
  }

  /** The JDK keeps a closed socket bound until the event loop's selector has deregistered it. */
  private void unbind() {
    listener.close().awaitUninterruptibly();
    boolean isBound = true;
    while (isBound) {
      isBound =
          loop.schedule(socket::isRegistered, 1, TimeUnit.MILLISECONDS)
              .syncUninterruptibly()
              .getNow();
    }
  }

  private void stopLoop() {
    loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
  }
}
