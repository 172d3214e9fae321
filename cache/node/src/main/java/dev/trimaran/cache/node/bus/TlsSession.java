package dev.trimaran.cache.node.bus;

import dev.trimaran.base.tls.ClientAuth;
import dev.trimaran.base.tls.Tls;
import dev.trimaran.base.tls.TlsProblem;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.net.InetSocketAddress;
import java.nio.channels.ClosedChannelException;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/**
 * The TLS layer of one connection. Only this class refers to the TLS classes of Netty and the JDK,
 * so that a node without TLS does not load them.
 */
final class TlsSession {

  /** Closing a stalled connection waits at most this long to send TLS's closing alert. */
  private static final long CLOSE_TIMEOUT_MS = 100;

  private final TcpBus bus;
  private final Tls tls;
  private final Channel channel;
  private final SSLEngine engine;
  private final SslHandler handler;

  /** The address of the other side, for messages. */
  private final String other;

  private @Nullable Throwable failure;
  private volatile boolean isUntrusted;

  private TlsSession(TcpBus bus, Tls tls, Channel channel, SSLEngine engine, String other) {
    this.bus = bus;
    this.tls = tls;
    this.channel = channel;
    this.engine = engine;
    this.other = other;
    // Signatures and certificate checks run on other threads, because the loop executes commands.
    handler = new SslHandler(engine, Thread::startVirtualThread);
    handler.setHandshakeTimeoutMillis(0); // BusFrames has one deadline for both handshakes.
    handler.setCloseNotifyFlushTimeoutMillis(CLOSE_TIMEOUT_MS);
    channel.pipeline().addFirst(handler);
  }

  /** Starts TLS on an outbound connection. The other certificate must name the dialed host. */
  static TlsSession dial(TcpBus bus, Tls tls, Channel channel, InetSocketAddress address) {
    String host = address.getHostString();
    SSLEngine engine = tls.clientEngine(host, address.getPort());
    return new TlsSession(bus, tls, channel, engine, host + ":" + address.getPort());
  }

  /** Starts TLS on an inbound connection, which must present a certificate. */
  static TlsSession accept(TcpBus bus, Tls tls, Channel channel) {
    SSLEngine engine = tls.serverEngine(ClientAuth.REQUIRED);
    return new TlsSession(bus, tls, channel, engine, String.valueOf(channel.remoteAddress()));
  }

  /** Runs {@code action} on the event loop if the TLS handshake succeeds. */
  void onHandshake(Runnable action) {
    handler
        .handshakeFuture()
        .addListener(result -> {
          if (result.isSuccess()) {
            action.run();
          }
        });
  }

  /**
   * Arranges for a reload to close the connection if the other side's certificate becomes
   * untrusted. Call this before acting on the first frame.
   *
   * @return whether the certificate is trusted now
   */
  boolean register() {
    Tls.Registration registration =
        tls.register(
            engine,
            problem -> {
              isUntrusted = true;
              bus.warnNow("closing the bus connection with " + other + ": " + problem);
              channel.close();
            });
    channel.closeFuture().addListener(unused -> registration.close());
    return !isUntrusted;
  }

  /** Remembers the first error. Any other error is more informative than a closed channel. */
  void recordFailure(Throwable cause) {
    if (failure == null || failure instanceof ClosedChannelException) {
      failure = cause;
    }
  }

  /** Logs why the connection closed before a frame arrived over TLS. */
  void reportFailure() {
    Throwable cause = failure != null ? failure : handler.handshakeFuture().cause();
    if (cause == null) {
      cause = new ClosedChannelException();
    }
    boolean dialed = engine.getUseClientMode();
    TlsProblem problem = dialed ? tls.explainAsClient(cause) : tls.explainAsServer(cause);
    if (tls.recordFailure(problem)) {
      bus.warnNow(
          "the TLS handshake on the bus with %s failed%s: %s"
              .formatted(
                  other,
                  dialed && bus.allowsClearText() ? ", so clear text is tried" : "",
                  problem));
    }
  }
}
