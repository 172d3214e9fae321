package dev.trimaran.base.tls;

import dev.trimaran.base.Checks;
import java.net.Socket;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Verifies the other side's certificate against the current generation. A client always checks the
 * host name, whether or not the caller has enabled endpoint identification.
 */
final class Verifier extends X509ExtendedTrustManager {

  private final Supplier<Generation> current;
  private final InstantSource clock;
  private final Optional<String> serverName;
  private final Consumer<SSLSession> onSession;

  Verifier(
      Supplier<Generation> current,
      InstantSource clock,
      Optional<String> serverName,
      Consumer<SSLSession> onSession) {
    this.current = current;
    this.clock = clock;
    this.serverName = serverName;
    this.onSession = onSession;
  }

  private void check(X509Certificate[] chain, Side side, @Nullable SSLSession session)
      throws Rejection {
    Checks.argument(chain.length > 0, "the certificate chain must not be empty");
    Generation generation = current.get();
    if (session != null) {
      onSession.accept(session);
    }
    generation.verify(List.of(chain), side, clock.instant());
    if (side == Side.SERVER && generation.sources().verifies()) {
      String name = Trust.describe(chain[0], side);
      String host = serverName.orElse(session == null ? null : session.getPeerHost());
      if (host == null) {
        throw new Rejection(
            TlsProblem.Kind.WRONG_HOST,
            name + " cannot be verified without a host name; create the connection with one");
      }
      Trust.checkHost(chain[0], name, host);
    }
  }

  private static @Nullable SSLSession session(Socket socket) {
    return socket instanceof SSLSocket secure ? secure.getHandshakeSession() : null;
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws Rejection {
    check(chain, Side.CLIENT, null);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
      throws Rejection {
    check(chain, Side.CLIENT, session(socket));
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws Rejection {
    check(chain, Side.CLIENT, engine.getHandshakeSession());
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws Rejection {
    check(chain, Side.SERVER, null);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
      throws Rejection {
    check(chain, Side.SERVER, session(socket));
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws Rejection {
    check(chain, Side.SERVER, engine.getHandshakeSession());
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return current.get().configuredAuthorities().toArray(X509Certificate[]::new);
  }
}
