package dev.trimaran.base.tls;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * The TLS of one listening address. Several addresses can share a {@link Tls}, and still differ in
 * whether they accept clear text.
 *
 * @param clientAuth whether clients must present a certificate
 * @param acceptsClearText whether a connection that does not begin with a TLS handshake is served.
 *     Such a connection needs no certificate, whatever {@code clientAuth} says.
 * @param clearConnections the number of open clear-text connections, which the listener updates
 * @hidden for Trimaran's own modules
 */
public record ListenerTls(
    Tls tls, ClientAuth clientAuth, boolean acceptsClearText, AtomicInteger clearConnections) {

  /** Creates the settings of a listener that follows the mode of {@code tls}. */
  public ListenerTls(Tls tls, ClientAuth clientAuth) {
    this(tls, clientAuth, tls.mode() == TlsMode.OPTIONAL, new AtomicInteger());
  }
}
