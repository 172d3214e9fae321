package dev.trimaran.events.toolkit.remote;

import dev.trimaran.base.tls.ClientTls;
import java.nio.file.Path;

/**
 * The PEM files for a TLS connection to a cluster. Instances are immutable.
 *
 * <pre>{@code
 * RemoteConfig.of("db1:2113").withTlsFiles(TlsFiles.trusting(ca).withCertificate(certificate, key));
 * }</pre>
 */
public final class TlsFiles {

  final ClientTls files;

  private TlsFiles(ClientTls files) {
    this.files = files;
  }

  /** Verifies the nodes' certificates against the JVM's trust store. */
  public static TlsFiles trustingJvm() {
    return new TlsFiles(ClientTls.DEFAULT);
  }

  /** Trusts only the CA or node certificates in a file. */
  public static TlsFiles trusting(Path certificates) {
    return new TlsFiles(ClientTls.DEFAULT.withTrusted(certificates));
  }

  /**
   * Returns a copy that presents a client certificate. The certificate admits the connection, but
   * does not select a user; see {@link RemoteConfig#withLogin}.
   *
   * @param key the certificate's unencrypted private key
   */
  public TlsFiles withCertificate(Path certificate, Path key) {
    return new TlsFiles(files.withCertificate(certificate, key));
  }

  /** Returns a copy that rejects the nodes that a certificate revocation list names. */
  public TlsFiles withRevocationList(Path file) {
    return new TlsFiles(files.withRevocationList(file));
  }
}
