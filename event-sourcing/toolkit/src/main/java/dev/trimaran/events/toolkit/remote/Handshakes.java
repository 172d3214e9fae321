package dev.trimaran.events.toolkit.remote;

import dev.trimaran.base.tls.Tls;
import dev.trimaran.base.tls.TlsProblem;
import io.grpc.ChannelCredentials;
import io.grpc.TlsChannelCredentials;
import java.util.Optional;
import javax.net.ssl.SSLException;

/** Creates gRPC's TLS credentials, and explains why a handshake that used them failed. */
final class Handshakes {

  private Handshakes() {}

  static ChannelCredentials credentials(Tls tls) {
    return TlsChannelCredentials.newBuilder()
        .keyManager(tls.keyManager())
        .trustManager(tls.trustManager())
        .build();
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
