package dev.trimaran.events.toolkit.remote;

import dev.trimaran.base.tls.Tls;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The PEM files for a TLS connection to a cluster. Instances are immutable.
 *
 * <pre>{@code
 * RemoteConfig.of("db1:2113").withTlsFiles(TlsFiles.trusting(ca).withCertificate(certificate, key));
 * }</pre>
 */
public final class TlsFiles {

  private record Identity(Path certificate, Path key) {}

  private final @Nullable Path authorities;
  private final @Nullable Identity identity;
  private final @Nullable Path revocationList;

  private TlsFiles(
      @Nullable Path authorities, @Nullable Identity identity, @Nullable Path revocationList) {
    this.authorities = authorities;
    this.identity = identity;
    this.revocationList = revocationList;
  }

  /** Verifies the nodes' certificates against the JVM's trust store. */
  public static TlsFiles trustingJvm() {
    return new TlsFiles(null, null, null);
  }

  /** Trusts only the CA or node certificates in a file. */
  public static TlsFiles trusting(Path certificates) {
    return new TlsFiles(certificates, null, null);
  }

  /**
   * Returns a copy that presents a client certificate. The certificate admits the connection, but
   * does not select a user; see {@link RemoteConfig#withLogin}.
   *
   * @param key the certificate's unencrypted private key
   */
  public TlsFiles withCertificate(Path certificate, Path key) {
    return new TlsFiles(authorities, new Identity(certificate, key), revocationList);
  }

  /** Returns a copy that rejects the nodes that a certificate revocation list names. */
  public TlsFiles withRevocationList(Path file) {
    return new TlsFiles(authorities, identity, file);
  }

  Tls.Builder builder() {
    Tls.Builder builder = Tls.builder();
    if (authorities != null) {
      builder.trust(authorities);
    }
    if (identity != null) {
      builder.identity(identity.certificate(), identity.key());
    }
    return revocationList == null ? builder : builder.revocations(revocationList);
  }
}
