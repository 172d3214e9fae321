package dev.trimaran.server.config;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The settings for TLS and for the key-value store's authentication. Listeners and dialers do not
 * read the TLS settings themselves; they get their TLS from {@code ServerTls}.
 *
 * @param clients the {@code tls.*} settings, for the key-value store, the dashboard and metrics
 * @param cache the TLS of the cache's client ports: {@code cache.tls-*}, or else {@code clients}
 * @param events the TLS of the event store's port: {@code events.tls-*}, or else {@code clients}
 * @param peers the TLS of the peer port and the cache's bus
 * @param protocols the limits that apply to all TLS connections
 * @param selfSignedYears the validity of a certificate that the node creates for itself
 * @param auth the settings of the key-value store's authentication
 * @param warnings one line for each combination of settings that is allowed but risky
 */
public record SecurityConfig(
    Optional<TlsConfig> clients,
    Optional<TlsConfig> cache,
    Optional<TlsConfig> events,
    Optional<TlsConfig> peers,
    Protocols protocols,
    int selfSignedYears,
    Auth auth,
    List<String> warnings) {

  public SecurityConfig {
    warnings = List.copyOf(warnings);
  }

  /**
   * The allowed protocol versions and cipher suites.
   *
   * @param versions the JDK's names of the versions, such as {@code TLSv1.3}; at least one
   * @param cipherSuites the IANA names of the cipher suites; empty selects the JDK's defaults
   */
  public record Protocols(List<String> versions, List<String> cipherSuites) {}

  /**
   * The settings of the key-value store's authentication.
   *
   * @param tokenTtl the time after which an unused token expires
   * @param bcryptCost the cost with which new passwords are hashed
   * @param rootPassword the password with which to create the root user and enable authentication
   * @param certificateUsers whether the common name of a client certificate identifies a user
   */
  public record Auth(
      Duration tokenTtl,
      int bcryptCost,
      Optional<ServerConfig.Secret> rootPassword,
      boolean certificateUsers) {}
}
