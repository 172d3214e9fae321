package dev.trimaran.server.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.tls.ClientTls.Identity;
import dev.trimaran.server.config.HostPort.Scheme;
import dev.trimaran.server.config.TlsConfig.ClientAuth;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reads the settings for TLS and for the key-value store's authentication.
 *
 * <p>A setting that could have no effect is an error. An operator who sets a revocation list or a
 * list of names believes that the port is protected by it.
 */
final class SecurityConfigReader {

  private static final int MIN_BCRYPT_COST = 4;
  private static final int MAX_BCRYPT_COST = 31;

  /** bcrypt ignores the bytes of a password beyond this length. */
  private static final int MAX_PASSWORD_BYTES = 72;

  private static final long MAX_TOKEN_TTL_SECONDS = Duration.ofDays(3650).toSeconds();
  private static final int MAX_SELF_SIGNED_YEARS = 1000;
  private static final List<String> VERSIONS = List.of("TLSv1.2", "TLSv1.3");

  /** The listen addresses that use the {@code tls.*} settings and have no settings of their own. */
  private static final List<Setting> CLIENT_PORTS =
      List.of(Setting.CLIENT_LISTEN, Setting.METRICS_LISTEN, Setting.DASHBOARD_LISTEN);

  /** The addresses that nodes listen on, advertise or dial for the traffic between them. */
  private static final List<Setting> PEER_ADDRESSES =
      List.of(
          Setting.PEER_LISTEN,
          Setting.PEER_ADVERTISE,
          Setting.CLUSTER_INITIAL,
          Setting.CLUSTER_JOIN,
          Setting.CACHE_BUS_LISTEN,
          Setting.CACHE_BUS_ADVERTISE,
          Setting.CACHE_SEEDS);

  private final ResolvedSettings settings;
  private final SettingParser parser;
  private final List<String> warnings = new ArrayList<>();

  SecurityConfigReader(ResolvedSettings settings, SettingParser parser) {
    this.settings = settings;
    this.parser = parser;
  }

  SecurityConfig read() {
    Optional<TlsConfig> clients = clients();
    Optional<TlsConfig> peers = peers();
    if (clients.isEmpty()) {
      CLIENT_PORTS.forEach(this::requireNoHttps);
      requireNoHttps(Setting.DASHBOARD_NODES);
    }
    checkPeerSchemes(peers);
    Optional<TlsConfig> cache =
        ownSet(Setting.CACHE_TLS_CERT, Setting.CACHE_TLS_KEY, parser.path(Setting.CACHE_TLS_CA))
            .or(() -> inherited(clients, Setting.CACHE_LISTEN, Setting.CACHE_CLUSTER_LISTEN));
    Optional<TlsConfig> events =
        ownSet(Setting.EVENTS_TLS_CERT, Setting.EVENTS_TLS_KEY, Optional.empty())
            .or(() -> inherited(clients, Setting.EVENTS_LISTEN));
    if (clients.isPresent() && !isAnyAddressEncrypted()) {
      warnings.add(
          name(parser.isOn(Setting.TLS_AUTO) ? Setting.TLS_AUTO : Setting.TLS_CERT)
              + " has no effect, because every listen address uses http:// or has a certificate of"
              + " its own; write https:// to enable TLS on an address");
    }
    return new SecurityConfig(
        clients,
        cache,
        events,
        peers,
        protocols(Stream.of(clients, cache, events, peers).anyMatch(Optional::isPresent)),
        (int) parser.number(Setting.TLS_SELF_SIGNED_YEARS, 1, MAX_SELF_SIGNED_YEARS),
        auth(),
        warnings);
  }

  /** Returns whether a port that this node opens uses the {@code tls.*} settings. */
  private boolean isAnyAddressEncrypted() {
    String roles = settings.text(Setting.ROLES).toLowerCase(Locale.ROOT);
    List<Setting> ports =
        new ArrayList<>(List.of(Setting.METRICS_LISTEN, Setting.DASHBOARD_LISTEN));
    if (roles.contains("kv") || settings.isGiven(Setting.CLIENT_LISTEN)) {
      ports.add(Setting.CLIENT_LISTEN);
    }
    if (roles.contains("cache") && !settings.isGiven(Setting.CACHE_TLS_CERT)) {
      ports.add(Setting.CACHE_LISTEN);
    }
    if (roles.contains("events") && !settings.isGiven(Setting.EVENTS_TLS_CERT)) {
      ports.add(Setting.EVENTS_LISTEN);
    }
    return ports.stream()
        .flatMap(setting -> parser.addresses(setting).stream())
        .anyMatch(address -> address.scheme() != Scheme.HTTP);
  }

  private Optional<TlsConfig> clients() {
    Optional<Identity> identity = identity(Setting.TLS_CERT, Setting.TLS_KEY, Setting.TLS_AUTO);
    if (identity.isEmpty() && !parser.isOn(Setting.TLS_AUTO)) {
      requireUnset(
          "the client ports have no certificate; set %s and %s"
              .formatted(name(Setting.TLS_CERT), name(Setting.TLS_KEY)),
          Setting.TLS_CA,
          Setting.TLS_CRL,
          Setting.TLS_NAMES,
          Setting.TLS_CLIENT_AUTH,
          Setting.TLS_MODE,
          Setting.TLS_CLIENT_CERT,
          Setting.TLS_CLIENT_KEY);
      return Optional.empty();
    }
    ClientAuth clientAuth = clientAuth();
    if (clientAuth == ClientAuth.NONE) {
      requireUnset(
          "clients are not asked for a certificate; set %s, and do not set %s to none"
              .formatted(name(Setting.TLS_CA), name(Setting.TLS_CLIENT_AUTH)),
          Setting.TLS_CRL,
          Setting.TLS_NAMES);
    }
    return Optional.of(
        new TlsConfig(
            identity,
            keyPair(Setting.TLS_CLIENT_CERT, Setting.TLS_CLIENT_KEY),
            parser.path(Setting.TLS_CA),
            parser.path(Setting.TLS_CRL),
            parser.list(Setting.TLS_NAMES),
            clientAuth,
            isOptional(Setting.TLS_MODE, "client")));
  }

  private ClientAuth clientAuth() {
    String text =
        parser.oneOf(Setting.TLS_CLIENT_AUTH, Set.of("auto", "none", "optional", "required"));
    boolean hasAuthority = settings.isGiven(Setting.TLS_CA);
    if (text.equals("auto")) {
      return hasAuthority ? ClientAuth.REQUIRED : ClientAuth.NONE;
    }
    if (!hasAuthority && !text.equals("none")) {
      throw settings.error(
          "%s asks clients for a certificate, but there is no CA to verify it with; set %s",
          Setting.TLS_CLIENT_AUTH, Setting.TLS_CA);
    }
    return ClientAuth.valueOf(text.toUpperCase(Locale.ROOT));
  }

  private Optional<TlsConfig> peers() {
    Optional<Identity> identity =
        identity(Setting.PEER_TLS_CERT, Setting.PEER_TLS_KEY, Setting.PEER_TLS_AUTO);
    boolean isSelfSigned = parser.isOn(Setting.PEER_TLS_AUTO);
    if (identity.isEmpty()) {
      String remedy =
          "set %s and %s".formatted(name(Setting.PEER_TLS_CERT), name(Setting.PEER_TLS_KEY));
      requireUnset(
          isSelfSigned
              ? "nodes with self-signed certificates cannot verify each other; instead of %s, %s"
                  .formatted(name(Setting.PEER_TLS_AUTO), remedy)
              : "the peer port has no certificate; " + remedy,
          Setting.PEER_TLS_CA,
          Setting.PEER_TLS_CRL,
          Setting.PEER_TLS_NAMES,
          Setting.PEER_TLS_CLIENT_CERT,
          Setting.PEER_TLS_CLIENT_KEY);
      if (!isSelfSigned) {
        requireUnset("the peer port has no certificate; " + remedy, Setting.PEER_TLS_MODE);
        return Optional.empty();
      }
    } else if (!settings.isGiven(Setting.PEER_TLS_CA)) {
      // There is no default. With the clients' CA, every client could act as a node.
      throw settings.error(
          "%s is set, but nodes have no CA with which to verify each other; set %s",
          Setting.PEER_TLS_CERT, Setting.PEER_TLS_CA);
    }
    return Optional.of(
        new TlsConfig(
            identity,
            keyPair(Setting.PEER_TLS_CLIENT_CERT, Setting.PEER_TLS_CLIENT_KEY),
            parser.path(Setting.PEER_TLS_CA),
            parser.path(Setting.PEER_TLS_CRL),
            parser.list(Setting.PEER_TLS_NAMES),
            isSelfSigned ? ClientAuth.NONE : ClientAuth.REQUIRED,
            isOptional(Setting.PEER_TLS_MODE, "peer")));
  }

  private boolean isOptional(Setting mode, String kind) {
    boolean isOptional = parser.oneOf(mode, Set.of("require", "optional")).equals("optional");
    if (isOptional) {
      warnings.add(
          ("%s is 'optional', so clear-text %s connections are still accepted and TLS stops no"
                  + " attacker; set it to 'require' once trimaran_tls_clear_connections is 0")
              .formatted(name(mode), kind));
    }
    return isOptional;
  }

  /** Reads {@code cache.tls-*} or {@code events.tls-*}, which take nothing from {@code tls.*}. */
  private Optional<TlsConfig> ownSet(Setting certificate, Setting key, Optional<Path> authorities) {
    Optional<Identity> identity = keyPair(certificate, key);
    if (identity.isEmpty() && authorities.isPresent()) {
      throw incomplete(certificate, key);
    }
    return identity.map(_ ->
        new TlsConfig(
            identity,
            Optional.empty(),
            authorities,
            Optional.empty(),
            List.of(),
            authorities.isPresent() ? ClientAuth.REQUIRED : ClientAuth.NONE,
            false));
  }

  /**
   * Returns the {@code tls.*} settings for a role whose addresses all share one TLS configuration,
   * or empty if those addresses are written with {@code http://}.
   */
  private Optional<TlsConfig> inherited(Optional<TlsConfig> clients, Setting... listens) {
    if (clients.isEmpty()) {
      List.of(listens).forEach(this::requireNoHttps);
      return clients;
    }
    List<HostPort> addresses =
        Stream.of(listens)
            .filter(
                s -> s != Setting.CACHE_CLUSTER_LISTEN || settings.isGiven(Setting.CACHE_SHARDS))
            .flatMap(setting -> parser.addresses(setting).stream())
            .toList();
    long clear = addresses.stream().filter(address -> address.scheme() == Scheme.HTTP).count();
    if (clear > 0 && clear < addresses.size()) {
      throw settings.error(
          "only some of the addresses %s are written with http://, but they cannot differ in TLS;"
              + " write all of %s with http:// or none, or set %s to 'optional'",
          addresses,
          String.join(" and ", Stream.of(listens).map(this::name).toList()),
          Setting.TLS_MODE);
    }
    return clear == 0 ? clients : Optional.empty();
  }

  private void requireNoHttps(Setting setting) {
    for (HostPort address : parser.addressesWithoutNames(setting)) {
      if (address.scheme() == Scheme.HTTPS) {
        throw settings.error(
            "%s contains %s, but there is no certificate for it; set %s and %s, or %s",
            setting, address.url(), Setting.TLS_CERT, Setting.TLS_KEY, Setting.TLS_AUTO);
      }
    }
  }

  /**
   * Checks that no peer address contradicts the peer TLS settings. The member list stores no
   * scheme, so those settings alone decide how a node accepts and dials its peers.
   */
  private void checkPeerSchemes(Optional<TlsConfig> peers) {
    for (Setting setting : PEER_ADDRESSES) {
      for (HostPort address : parser.addressesWithoutNames(setting)) {
        if (address.scheme() == Scheme.HTTPS && peers.isEmpty()) {
          throw settings.error(
              "%s contains %s, but this node has no peer certificate; set %s, %s and %s, or %s",
              setting,
              address.url(),
              Setting.PEER_TLS_CERT,
              Setting.PEER_TLS_KEY,
              Setting.PEER_TLS_CA,
              Setting.PEER_TLS_AUTO);
        }
        if (address.scheme() == Scheme.HTTP && peers.filter(tls -> !tls.isOptional()).isPresent()) {
          throw settings.error(
              "%s contains %s, but this node requires TLS of its peers; write https://%s, which"
                  + " changes no member ID, or set %s to 'optional' while the cluster switches",
              setting, address.url(), address, Setting.PEER_TLS_MODE);
        }
      }
    }
  }

  private Optional<Identity> identity(Setting certificate, Setting key, Setting auto) {
    Optional<Identity> identity = keyPair(certificate, key);
    if (identity.isPresent() && parser.isOn(auto)) {
      throw settings.error("both %s and %s are set; set only one of them", certificate, auto);
    }
    return identity;
  }

  private Optional<Identity> keyPair(Setting certificate, Setting key) {
    if (settings.isGiven(certificate) != settings.isGiven(key)) {
      throw incomplete(certificate, key);
    }
    return parser.path(certificate).map(path -> new Identity(path, parser.path(key).orElseThrow()));
  }

  private ConfigException incomplete(Setting certificate, Setting key) {
    return settings.error("TLS needs both %s and %s", certificate, key);
  }

  private void requireUnset(String reason, Setting... dependents) {
    for (Setting setting : dependents) {
      if (isChanged(setting)) {
        throw settings.error("%s is set, but %s", setting, reason);
      }
    }
  }

  private boolean isChanged(Setting setting) {
    return settings.isGiven(setting)
        && !settings.text(setting).equalsIgnoreCase(setting.defaultValue());
  }

  private SecurityConfig.Protocols protocols(boolean hasTls) {
    int min = version(Setting.TLS_MIN_VERSION);
    int max = version(Setting.TLS_MAX_VERSION);
    if (min > max) {
      throw settings.error(
          "%s is newer than %s, so no client could connect",
          Setting.TLS_MIN_VERSION, Setting.TLS_MAX_VERSION);
    }
    List<String> suites = parser.list(Setting.TLS_CIPHER_SUITES);
    if (!suites.isEmpty() && min > 0) {
      throw settings.error(
          "%s applies only to TLS 1.2, which %s excludes; remove one of them",
          Setting.TLS_CIPHER_SUITES, Setting.TLS_MIN_VERSION);
    }
    // Only a warning, because hardening templates set these flags whether or not TLS is enabled.
    Stream.of(Setting.TLS_MIN_VERSION, Setting.TLS_MAX_VERSION, Setting.TLS_CIPHER_SUITES)
        .filter(setting -> !hasTls && isChanged(setting))
        .forEach(
            setting -> warnings.add(name(setting) + " has no effect, because no port uses TLS"));
    return new SecurityConfig.Protocols(VERSIONS.subList(min, max + 1), suites);
  }

  /** Returns an index into {@link #VERSIONS}. */
  private int version(Setting setting) {
    String text = settings.isGiven(setting) ? settings.text(setting) : setting.defaultValue();
    int index = VERSIONS.indexOf(text.replaceFirst("(?i)^(tlsv?)?", "TLSv"));
    if (index < 0) {
      throw settings.error("%s is '%s'; expected TLS1.2 or TLS1.3", setting, text);
    }
    return index;
  }

  private SecurityConfig.Auth auth() {
    return new SecurityConfig.Auth(
        parser.seconds(Setting.AUTH_TOKEN_TTL, MAX_TOKEN_TTL_SECONDS),
        bcryptCost(parser),
        rootPassword(),
        parser.isOn(Setting.AUTH_CERTIFICATE_USERS));
  }

  static int bcryptCost(SettingParser parser) {
    return (int) parser.number(Setting.AUTH_BCRYPT_COST, MIN_BCRYPT_COST, MAX_BCRYPT_COST);
  }

  private Optional<ServerConfig.Secret> rootPassword() {
    Setting file = Setting.AUTH_ROOT_PASSWORD_FILE;
    String password = parser.password(Setting.AUTH_ROOT_PASSWORD, file).orElse(null);
    if (password == null) {
      return Optional.empty();
    }
    String source = name(settings.isGiven(file) ? file : Setting.AUTH_ROOT_PASSWORD);
    if (password.getBytes(UTF_8).length > MAX_PASSWORD_BYTES) {
      throw new ConfigException(
          "%s contains a password of more than %s bytes, which is bcrypt's limit; shorten it"
              .formatted(source, MAX_PASSWORD_BYTES));
    }
    return Optional.of(new ServerConfig.Secret(password));
  }

  private String name(Setting setting) {
    return settings.sourceName(setting);
  }
}
