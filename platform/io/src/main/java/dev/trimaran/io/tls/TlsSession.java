package dev.trimaran.io.tls;

import dev.trimaran.base.tls.ClientAuth;
import dev.trimaran.base.tls.Tls;
import dev.trimaran.base.tls.TlsProblem;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.net.InetSocketAddress;
import java.nio.channels.ClosedChannelException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * The TLS layer of one connection between nodes. The transports refer to the TLS classes of Netty
 * and the JDK only through this class, so that a node without TLS does not load them.
 */
public final class TlsSession {

  /**
   * How a transport logs the problems of its sessions.
   *
   * @param connection the transport's term for a connection
   * @param handshake the transport's term for a TLS handshake
   * @param allowsClearText whether a dialer tries clear text after a failed handshake
   * @param log receives each warning, on any thread
   */
  public record Warnings(
      String connection, String handshake, boolean allowsClearText, Consumer<String> log) {}

  /** Closing a stalled connection waits at most this long to send TLS's closing alert. */
  private static final long CLOSE_TIMEOUT_MS = 100;

  private final Warnings warnings;
  private final Tls tls;
  private final Channel channel;
  private final SSLEngine engine;
  private final SslHandler handler;

  /** The other side, for messages. */
  private final String other;

  private @Nullable Throwable failure;
  private volatile boolean isUntrusted;

  private TlsSession(Warnings warnings, Tls tls, Channel channel, SSLEngine engine, String other) {
    this.warnings = warnings;
    this.tls = tls;
    this.channel = channel;
    this.engine = engine;
    this.other = other;
    // Signatures and certificate checks run on other threads, because the event loop is shared.
    handler = new SslHandler(engine, Thread::startVirtualThread);
    handler.setHandshakeTimeoutMillis(0); // The transport has one deadline for both handshakes.
    handler.setCloseNotifyFlushTimeoutMillis(CLOSE_TIMEOUT_MS);
    channel.pipeline().addFirst(handler);
    // Netty does not report every failed handshake as an exception.
    handler
        .handshakeFuture()
        .addListener(result -> {
          if (!result.isSuccess()) {
            recordFailure(result.cause());
          }
        });
    if (!engine.getUseClientMode()) {
      BooleanSupplier isRejected = () -> handler.handshakeFuture().cause() instanceof SSLException;
      channel.pipeline().addFirst(new LingeringClose(isRejected));
    }
  }

  /**
   * Starts TLS on an outbound connection. The other certificate must name the dialed host.
   *
   * @param prefix the text that precedes the address in warnings
   */
  public static TlsSession dial(
      Warnings warnings, Tls tls, Channel channel, InetSocketAddress address, String prefix) {
    String host = address.getHostString();
    SSLEngine engine = tls.clientEngine(host, address.getPort());
    return new TlsSession(warnings, tls, channel, engine, prefix + host + ":" + address.getPort());
  }

  /** Starts TLS on an inbound connection, which must present a certificate. */
  public static TlsSession accept(Warnings warnings, Tls tls, Channel channel) {
    SSLEngine engine = tls.serverEngine(ClientAuth.REQUIRED);
    return new TlsSession(warnings, tls, channel, engine, String.valueOf(channel.remoteAddress()));
  }

  /** Runs {@code action} on the event loop if the TLS handshake succeeds. */
  public void onHandshake(Runnable action) {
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
  public boolean register() {
    Tls.Registration registration =
        tls.register(
            engine,
            problem -> {
              isUntrusted = true;
              warnings
                  .log()
                  .accept(
                      "closing the %s with %s: %s"
                          .formatted(warnings.connection(), other, problem));
              channel.close();
            });
    channel.closeFuture().addListener(_ -> registration.close());
    return !isUntrusted;
  }

  /** Records the first error. Any other error is more informative than a closed channel. */
  public void recordFailure(Throwable cause) {
    if (failure == null || failure instanceof ClosedChannelException) {
      failure = cause;
    }
  }

  /** Logs why the connection closed before a frame arrived over TLS. */
  public void reportFailure() {
    Throwable cause = failure == null ? new ClosedChannelException() : failure;
    boolean dialed = engine.getUseClientMode();
    TlsProblem problem = dialed ? tls.explainAsClient(cause) : tls.explainAsServer(cause);
    if (tls.recordFailure(problem)) {
      warnings
          .log()
          .accept(
              "the %s with %s failed%s: %s"
                  .formatted(
                      warnings.handshake(),
                      other,
                      dialed && warnings.allowsClearText() ? ", so clear text is tried" : "",
                      problem));
    }
  }
}
