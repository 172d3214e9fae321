package dev.trimaran.client.config;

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
}
