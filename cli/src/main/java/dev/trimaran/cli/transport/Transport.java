package dev.trimaran.cli.transport;

import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.TlsChannelCredentials;
import java.nio.file.Path;

/** The security of a connection: plaintext, or TLS with a set of trusted certificates. */
public sealed interface Transport {

  /** An unencrypted connection. */
  record Plaintext() implements Transport {}

  /** TLS that trusts the JVM's default certificate authorities. */
  record DefaultTls() implements Transport {}

  /**
   * TLS that trusts only the certificates in a file.
   *
   * @param file a PEM file with CA certificates or the nodes' own certificates
   */
  record CustomTls(Path file) implements Transport {}

  /** Returns the corresponding gRPC credentials. */
  default ChannelCredentials credentials() {
    return switch (this) {
      case Plaintext _ -> InsecureChannelCredentials.create();
      case DefaultTls _ -> TlsChannelCredentials.create();
      case CustomTls(Path file) ->
          TlsChannelCredentials.newBuilder()
              .trustManager(TrustedCertificates.trustManagers(file))
              .build();
    };
  }
}
