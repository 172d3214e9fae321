package dev.trimaran.server.config;

import dev.trimaran.server.config.ServerConfig.Role;
import java.util.Optional;

/**
 * Decides whether the peer, client and metrics ports may listen on an address that other machines
 * can reach. {@code --insecure-bind} disables these rules. The cache, the event store and the
 * dashboard have their rules in their own readers.
 *
 * <ol>
 *   <li>The peer port needs mutual TLS, because a peer can rewrite all data. Self-signed
 *       certificates verify nobody and do not count.
 *   <li>The key-value store's port needs TLS, and either client certificates or a root password.
 *       Authentication that was enabled through the API does not count, because the data is read
 *       only after the ports have opened.
 *   <li>The metrics port needs TLS. On a node whose other ports require TLS it may be written with
 *       {@code http://}, because an orchestrator's probes have no certificate. Otherwise every such
 *       deployment would need {@code --insecure-bind}, which also disables the first two rules.
 * </ol>
 */
final class BindRules {

  private final ResolvedSettings settings;
  private final SettingParser parser;
  private final ServerConfig config;

  BindRules(ResolvedSettings settings, SettingParser parser, ServerConfig config) {
    this.settings = settings;
    this.parser = parser;
    this.config = config;
  }

  void check() {
    if (parser.allowsInsecureBind()) {
      return;
    }
    SecurityConfig security = config.security();
    if (security.peers().filter(TlsConfig::authenticates).isEmpty()) {
      requireLoopback(
          Setting.PEER_LISTEN,
          config.member().peerListen(),
          security.peers().isEmpty() ? "without TLS or authentication" : "without authentication",
          "require mutual TLS with --peer-tls-cert, --peer-tls-key and --peer-tls-ca");
    }
    config.client().listen().forEach(this::checkClientPort);
    if (security.clients().filter(tls -> !tls.isOptional()).isEmpty()) {
      config
          .client()
          .metricsListen()
          .ifPresent(address ->
              requireLoopback(
                  Setting.METRICS_LISTEN,
                  address,
                  "without TLS or authentication",
                  "require TLS with --tls-cert and --tls-key"));
    }
  }

  private void checkClientPort(HostPort address) {
    Optional<TlsConfig> tls =
        config.security().clients().filter(each -> each.isEnforcedOn(address));
    boolean hasPassword =
        config.roles().contains(Role.KV) && config.security().auth().rootPassword().isPresent();
    if (tls.isEmpty()) {
      requireLoopback(
          Setting.CLIENT_LISTEN,
          address,
          hasPassword ? "without TLS" : "without TLS or authentication",
          "require TLS with --tls-cert and --tls-key, and authentication with --tls-ca or"
              + " --auth-root-password-file");
    } else if (!tls.get().authenticates() && !hasPassword) {
      requireLoopback(
          Setting.CLIENT_LISTEN,
          address,
          "without authentication",
          "require client certificates with --tls-ca, set --auth-root-password-file");
    }
  }

  private void requireLoopback(Setting setting, HostPort address, String lack, String remedy) {
    if (!address.isLoopback()) {
      throw settings.error(
          "%s is %s, which other machines can reach %s; %s, listen on 127.0.0.1, or pass"
              + " --insecure-bind if the network is trusted",
          setting, address, lack, remedy);
    }
  }
}
