package dev.trimaran.base.tls;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The certificates and keys of a client's TLS connections.
 *
 * @param authorities the trusted CA or node certificates; if empty, the JVM's trust store is used
 * @param identity the client certificate, if any
 * @param revocationList the revoked server certificates, if any
 * @param keys supplies settings that are held in memory and take precedence over the files
 */
public record ClientTls(
    Optional<Path> authorities,
    Optional<Identity> identity,
    Optional<Path> revocationList,
    Optional<Supplier<TlsKeys>> keys) {

  /** Trusts the JVM's certificate authorities, and presents no certificate. */
  public static final ClientTls DEFAULT =
      new ClientTls(Optional.empty(), Optional.empty(), Optional.empty());

  /** A certificate, followed by any intermediate certificates, and its unencrypted private key. */
  public record Identity(Path certificate, Path key) {}

  /** Creates settings that consist of PEM files. */
  public ClientTls(
      Optional<Path> authorities, Optional<Identity> identity, Optional<Path> revocationList) {
    this(authorities, identity, revocationList, Optional.empty());
  }

  /**
   * Returns a copy with keys from memory. New connections use the supplier's latest certificates.
   */
  public ClientTls withKeys(Supplier<TlsKeys> current) {
    return new ClientTls(authorities, identity, revocationList, Optional.of(current));
  }

  /** Returns a copy that trusts only the CA or node certificates in a file. */
  public ClientTls withTrusted(Path certificates) {
    return new ClientTls(Optional.of(certificates), identity, revocationList, keys);
  }

  /** Returns a copy that presents a client certificate. */
  public ClientTls withCertificate(Path certificate, Path key) {
    return new ClientTls(
        authorities, Optional.of(new Identity(certificate, key)), revocationList, keys);
  }

  /** Returns a copy that rejects the servers that a certificate revocation list names. */
  public ClientTls withRevocationList(Path file) {
    return new ClientTls(authorities, identity, Optional.of(file), keys);
  }

  /** Returns a copy that takes each missing file from other settings. */
  public ClientTls orElse(ClientTls other) {
    return new ClientTls(
        authorities.or(other::authorities),
        identity.or(other::identity),
        revocationList.or(other::revocationList),
        keys.or(other::keys));
  }

  /** Reads the files. The result reads changed files again when it opens a connection. */
  public Tls load() throws IOException {
    Tls.Builder builder = Tls.builder().autoReload();
    authorities.ifPresent(builder::trust);
    identity.ifPresent(own -> builder.identity(own.certificate(), own.key()));
    revocationList.ifPresent(builder::revocations);
    keys.ifPresent(builder::keys);
    return builder.load();
  }
}
