package dev.trimaran.server.http;

import dev.trimaran.base.tls.ListenerTls;
import dev.trimaran.io.tls.TlsAcceptor;
import dev.trimaran.server.admission.ClientConnection;
import io.netty.channel.Channel;
import java.util.List;
import java.util.Optional;

/**
 * The TLS of a port that serves HTTP or gRPC.
 *
 * @param listener the settings, or empty if the port accepts only clear text
 */
public record PortTls(Optional<ListenerTls> listener) {

  /** Accepts only clear text. */
  public static final PortTls NONE = new PortTls(Optional.empty());

  private static final String TLS_REQUIRED =
      "this port requires TLS, but the request was sent in clear text; use https://\n";

  /** Returns whether the port serves connections without TLS. */
  public boolean acceptsClearText() {
    return listener.isEmpty() || listener.get().acceptsClearText();
  }

  /** Adds TLS to a new connection of a port that serves only HTTP/1.1. */
  void install(Channel channel, HttpLimits limits) {
    install(channel, limits, List.of("http/1.1"));
  }

  /** Adds TLS to a new connection of a port that also serves HTTP/2. */
  void installWithHttp2(Channel channel, HttpLimits limits) {
    install(channel, limits, List.of("h2", "http/1.1"));
  }

  private void install(Channel channel, HttpLimits limits, List<String> alpnNames) {
    if (listener.isPresent()) {
      var protocol = new TlsAcceptor.Protocol(alpnNames, PortTls::replyToClearText);
      TlsAcceptor.install(channel, listener.get(), protocol, limits.firstBytes());
      ClientConnection.of(channel).countHandshake();
    }
  }

  /**
   * Returns the response to a request that should have used TLS. An HTTP/2 client gets none. It
   * could read a message only after the server's preface, and a gRPC client that receives the
   * preface considers the node connected and reconnects without backoff.
   */
  private static String replyToClearText(String firstBytes) {
    if (!firstBytes.matches("(?s)[A-Z].*") || firstBytes.startsWith("PRI ")) {
      return "";
    }
    return String.join(
        "\r\n",
        "HTTP/1.1 400 Bad Request",
        "Content-Type: text/plain; charset=utf-8",
        "Content-Length: " + TLS_REQUIRED.length(),
        "Connection: close",
        "",
        TLS_REQUIRED);
  }
}
