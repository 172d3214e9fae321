package dev.trimaran.io.net;

import dev.trimaran.base.tls.ClientAuth;
import dev.trimaran.base.tls.Tls;
import dev.trimaran.base.tls.TlsProblem;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.net.InetSocketAddress;
import java.nio.channels.ClosedChannelException;
import java.util.function.BooleanSupplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * The TLS layer of one {@link Connection}. Only this class refers to the TLS classes of Netty and
 * the JDK, so that a node without TLS does not load them.
 */
final class TlsSession {

  /** Closing a stalled connection waits at most this long to send TLS's closing alert. */
  private static final long CLOSE_TIMEOUT_MS = 100;

  private final TcpNetwork network;
  private final Tls tls;
  private final Channel channel;
  private final SSLEngine engine;

  /** The other side, for messages. */
  private final String other;

  private @Nullable Throwable failure;
  private volatile boolean isUntrusted;

  private TlsSession(TcpNetwork network, Tls tls, Channel channel, SSLEngine engine, String other) {
    this.network = network;
    this.tls = tls;
    this.channel = channel;
    this.engine = engine;
    this.other = other;
    // Signatures and certificate checks run on other threads, because all peers share the loop.
    SslHandler handler = new SslHandler(engine, Thread::startVirtualThread);
    handler.setHandshakeTimeoutMillis(0); // Connection has one deadline for both handshakes.
    handler.setCloseNotifyFlushTimeoutMillis(CLOSE_TIMEOUT_MS);
    channel.pipeline().addFirst(handler);
    if (!engine.getUseClientMode()) {
      BooleanSupplier isRejected = () -> handler.handshakeFuture().cause() instanceof SSLException;
      channel.pipeline().addFirst(new LingeringClose(isRejected));
    }
  }

  /** Adds TLS to an outbound connection. The peer's certificate must name the dialed host. */
  static TlsSession dial(
      TcpNetwork network, Tls tls, Channel channel, Peer peer, InetSocketAddress address) {
    String host = address.getHostString();
    String other = "node %s at %s:%s".formatted(peer.id, host, address.getPort());
    return new TlsSession(network, tls, channel, tls.clientEngine(host, address.getPort()), other);
  }

  /** Adds TLS to an inbound connection, which must present a certificate. */
  static TlsSession accept(TcpNetwork network, Tls tls, Channel channel) {
    SSLEngine engine = tls.serverEngine(ClientAuth.REQUIRED);
    return new TlsSession(network, tls, channel, engine, String.valueOf(channel.remoteAddress()));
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
              network.warn("closing the connection with " + other + ": " + problem);
              channel.close();
            });
    channel.closeFuture().addListener(unused -> registration.close());
    return !isUntrusted;
  }

  /** Records the cause of a failed handshake, which Netty may report only as an event. */
  void handleEvent(Object event) {
    if (event instanceof SslHandshakeCompletionEvent completion && !completion.isSuccess()) {
      recordFailure(completion.cause());
    }
  }

  /** Remembers the first error. Any other error is more informative than a closed channel. */
  void recordFailure(Throwable cause) {
    if (failure == null || failure instanceof ClosedChannelException) {
      failure = cause;
    }
  }

  /** Logs why the connection closed before its first frame arrived. */
  void reportFailure() {
    Throwable cause = failure == null ? new ClosedChannelException() : failure;
    boolean dialed = engine.getUseClientMode();
    TlsProblem problem = dialed ? tls.explainAsClient(cause) : tls.explainAsServer(cause);
    if (tls.recordFailure(problem)) {
      network.warn(
          "the TLS handshake with %s failed%s: %s"
              .formatted(
                  other,
                  dialed && network.allowsClearText() ? ", so clear text is tried" : "",
                  problem));
    }
  }
}
