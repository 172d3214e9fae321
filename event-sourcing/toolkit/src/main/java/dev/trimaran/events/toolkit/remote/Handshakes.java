package dev.trimaran.events.toolkit.remote;

import dev.trimaran.base.tls.Tls;
import dev.trimaran.base.tls.TlsProblem;
import io.grpc.ChannelCredentials;
import io.grpc.TlsChannelCredentials;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import javax.net.ssl.SSLException;

/** Creates gRPC's TLS credentials, and explains why a handshake that used them failed. */
final class Handshakes {

  /**
   * The origin of each credentials object. {@link RemoteConfig} is a released record, so it can
   * carry only the credentials, whose class gRPC does not allow to be extended.
   */
  private static final Map<ChannelCredentials, Tls> ORIGINS =
      Collections.synchronizedMap(new WeakHashMap<>());

  private Handshakes() {}

  static ChannelCredentials credentials(Tls tls) {
    ChannelCredentials credentials =
        TlsChannelCredentials.newBuilder()
            .keyManager(tls.keyManager())
            .trustManager(tls.trustManager())
            .build();
    ORIGINS.put(credentials, tls);
    return credentials;
  }

  /** Returns empty for clear text, and for credentials that the application created. */
  static Optional<Tls> origin(ChannelCredentials credentials) {
    return Optional.ofNullable(ORIGINS.get(credentials));
  }

  /**
   * Returns the reason why either side rejected the handshake. Returns empty for any other failure,
   * such as a connection that was closed during the handshake.
   */
  static Optional<String> rejection(Tls tls, Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof SSLException) {
        TlsProblem problem = tls.explainAsClient(cause);
        return problem.kind() == TlsProblem.Kind.CLOSED || problem.kind() == TlsProblem.Kind.OTHER
            ? Optional.empty()
            : Optional.of(problem.message());
      }
    }
    return Optional.empty();
  }
}
