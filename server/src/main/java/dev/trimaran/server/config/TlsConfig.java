package dev.trimaran.server.config;

import dev.trimaran.base.tls.ClientTls.Identity;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * One set of TLS settings. The files have not been read yet.
 *
 * @param identity the certificate and key, or empty if the node creates a self-signed certificate
 * @param clientIdentity a separate certificate and key for connections that this node opens
 * @param authorities the CA bundle against which the other side's certificate is verified
 * @param revocations the certificate revocation lists
 * @param names the names of which the other side's certificate needs one; empty allows any name
 * @param clientAuth whether whoever connects must present a certificate
 * @param isOptional whether clear-text connections are accepted as well
 */
public record TlsConfig(
    Optional<Identity> identity,
    Optional<Identity> clientIdentity,
    Optional<Path> authorities,
    Optional<Path> revocations,
    List<String> names,
    ClientAuth clientAuth,
    boolean isOptional) {

  public TlsConfig {
    names = List.copyOf(names);
  }

  /** Whether a port asks for a client certificate. */
  public enum ClientAuth {
    NONE,
    /** A certificate is verified if the client sends one. */
    OPTIONAL,
    REQUIRED
  }

  /**
   * Returns whether a port on {@code address} rejects clear text. A port that accepts both stops no
   * attacker, so it counts as a port without TLS wherever a setting depends on TLS.
   */
  public boolean isEnforcedOn(HostPort address) {
    return !isOptional
        && (address.scheme() == HostPort.Scheme.NONE || address.scheme() == HostPort.Scheme.HTTPS);
  }

  /** Returns whether everyone who connects must have a trusted certificate. */
  public boolean authenticates() {
    return !isOptional && clientAuth == ClientAuth.REQUIRED;
  }
}
