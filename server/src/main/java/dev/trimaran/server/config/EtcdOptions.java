package dev.trimaran.server.config;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Gives etcd's flags their meaning where one flag does not correspond to exactly one setting, and
 * reproduces how etcd resolves flags that contradict each other.
 */
final class EtcdOptions {

  private static final String CLIENT_CERT_AUTH = "client-cert-auth";
  private static final String PEER_CERT_AUTH = "peer-client-cert-auth";
  private static final String ALLOWED_CN = "peer-cert-allowed-cn";
  private static final String ALLOWED_HOSTNAME = "peer-cert-allowed-hostname";
  private static final String CLIENT_HOSTNAME = "client-cert-allowed-hostname";
  private static final String AUTH_TOKEN = "auth-token";
  private static final String HTTP_URLS = "listen-client-http-urls";

  private static final Set<String> JWT_OPTIONS =
      Set.of("pub-key", "priv-key", "sign-method", "ttl");

  private static final List<Setting> PEER_TLS =
      List.of(
          Setting.PEER_TLS_CERT,
          Setting.PEER_TLS_KEY,
          Setting.PEER_TLS_CA,
          Setting.PEER_TLS_CRL,
          Setting.PEER_TLS_NAMES,
          Setting.PEER_TLS_CLIENT_CERT,
          Setting.PEER_TLS_CLIENT_KEY,
          Setting.PEER_TLS_AUTO);

  private final Map<String, Value> options;
  private final Map<Setting, Value> values;
  private final List<String> warnings;

  /**
   * Prepares the translation.
   *
   * @param options the values of the {@link FlagKind.Translated} flags, by flag name
   * @param values the value of every setting, which {@link #apply} changes
   * @param warnings the list to which {@link #apply} adds
   */
  EtcdOptions(Map<String, Value> options, Map<Setting, Value> values, List<String> warnings) {
    this.options = options;
    this.values = values;
    this.warnings = warnings;
  }

  static void addTo(Map<String, FlagKind> flags) {
    flags.put(
        CLIENT_CERT_AUTH,
        new FlagKind.Translated(
            Setting.AUTH_CERTIFICATE_USERS,
            true,
            "Requires client certificates, as --trusted-ca-file alone does, and also authenticates"
                + " a client without a token as the user named by its certificate's common name."));
    flags.put(
        CLIENT_HOSTNAME,
        new FlagKind.Translated(
            Setting.TLS_NAMES,
            false,
            "Comma-separated host names, for one of which a client's certificate must be valid."));
    flags.put(
        PEER_CERT_AUTH,
        new FlagKind.Translated(
            Setting.PEER_TLS_CA,
            true,
            "Requires certificates of peers, as --peer-trusted-ca-file alone does."));
    flags.put(
        ALLOWED_CN,
        new FlagKind.Translated(
            Setting.PEER_TLS_NAMES,
            false,
            "Comma-separated common names, one of which a peer's certificate must have."));
    flags.put(
        ALLOWED_HOSTNAME,
        new FlagKind.Translated(
            Setting.PEER_TLS_NAMES,
            false,
            "Comma-separated host names, for one of which a peer's certificate must be valid."));
    flags.put(
        AUTH_TOKEN,
        new FlagKind.Translated(
            Setting.AUTH_TOKEN_TTL,
            false,
            "'simple', or 'jwt' with options, as in"
                + " jwt,priv-key=FILE,sign-method=RS256,ttl=5m. Both kinds give the same tokens,"
                + " signed with a key that the cluster creates; of the options, only ttl has an"
                + " effect. The tokens are not JWTs, and tokens issued elsewhere are unsupported, so"
                + " a pub-key without a priv-key is rejected. Default: simple."));
    flags.put(
        HTTP_URLS,
        new FlagKind.Translated(
            Setting.CLIENT_LISTEN,
            false,
            "Additional addresses to listen on for clients. They serve gRPC as well as HTTP."));
  }

  void apply() {
    clientCertificates();
    peerCertificates();
    preferFiles(Setting.TLS_CERT, Setting.TLS_AUTO);
    preferFiles(Setting.PEER_TLS_CERT, Setting.PEER_TLS_AUTO);
    keepClearPeersClear();
    choosePeerListener();
    tokens();
    bcryptCost();
    option(HTTP_URLS)
        .ifPresent(urls ->
            values.computeIfPresent(
                Setting.CLIENT_LISTEN,
                (key, listen) -> new Value(listen.text() + "," + urls.text(), listen.origin())));
  }

  private void clientCertificates() {
    if (isOn(CLIENT_CERT_AUTH)) {
      SettingSource origin = option(CLIENT_CERT_AUTH).orElseThrow().origin();
      values.put(Setting.TLS_CLIENT_AUTH, new Value("required", origin));
      values.put(Setting.AUTH_CERTIFICATE_USERS, new Value("true", origin));
    }
    option(CLIENT_HOSTNAME).ifPresent(names -> setNames(Setting.TLS_NAMES, "DNS:", names));
  }

  private void peerCertificates() {
    Optional<Value> commonNames = option(ALLOWED_CN);
    Optional<Value> hosts = option(ALLOWED_HOSTNAME);
    if (commonNames.isPresent() && hosts.isPresent()) {
      throw new ConfigException(
          "both %s and %s are set; set only one of them"
              .formatted(commonNames.get().sourceName(), hosts.get().sourceName()));
    }
    commonNames.ifPresent(names -> setNames(Setting.PEER_TLS_NAMES, "CN:", names));
    hosts.ifPresent(names -> setNames(Setting.PEER_TLS_NAMES, "DNS:", names));
    if (isOn(PEER_CERT_AUTH) && !current().isGiven(Setting.PEER_TLS_CA)) {
      throw new ConfigException(
          option(PEER_CERT_AUTH).orElseThrow().sourceName()
              + " asks peers for a certificate, but there is no CA to verify it with; set"
              + " --peer-trusted-ca-file");
    }
  }

  private void setNames(Setting setting, String kind, Value names) {
    List<String> each =
        Stream.of(names.text().split(","))
            .filter(name -> !name.isBlank())
            .map(name -> kind + name.strip())
            .toList();
    values.put(setting, new Value(String.join(",", each), names.origin()));
  }

  /** As in etcd, a certificate file takes precedence over a self-signed certificate. */
  private void preferFiles(Setting certificate, Setting auto) {
    ResolvedSettings settings = current();
    if (settings.isGiven(certificate) && new SettingParser(settings).isOn(auto)) {
      warnings.add(
          "%s has no effect, because %s is set"
              .formatted(settings.sourceName(auto), settings.sourceName(certificate)));
      reset(auto);
    }
  }

  /** As in etcd, a member whose peer URLs all use http does not use its peer certificate. */
  private void keepClearPeersClear() {
    ResolvedSettings settings = current();
    var parser = new SettingParser(settings);
    boolean isClear =
        Stream.of(Setting.PEER_LISTEN, Setting.PEER_ADVERTISE, Setting.CLUSTER_INITIAL)
            .flatMap(setting -> parser.addressesWithoutNames(setting).stream())
            .allMatch(address -> address.scheme() == HostPort.Scheme.HTTP);
    List<String> given =
        PEER_TLS.stream()
            .filter(s -> s == Setting.PEER_TLS_AUTO ? parser.isOn(s) : settings.isGiven(s))
            .map(settings::sourceName)
            .toList();
    if (isClear && !given.isEmpty() && !settings.isGiven(Setting.PEER_TLS_MODE)) {
      warnings.add(
          "the peer URLs use http://, so traffic between members is not encrypted and these options"
              + " have no effect: "
              + String.join(", ", given));
      PEER_TLS.forEach(this::reset);
    }
  }

  /**
   * Reduces several peer listen URLs to the one that serves the first advertised URL. A node has
   * one peer port, and other members connect only to that URL.
   */
  private void choosePeerListener() {
    ResolvedSettings settings = current();
    var parser = new SettingParser(settings);
    List<HostPort> listen = parser.addresses(Setting.PEER_LISTEN);
    List<HostPort> advertised = parser.addresses(Setting.PEER_ADVERTISE);
    if (listen.size() < 2 || advertised.isEmpty()) {
      return;
    }
    int index = listen.indexOf(advertised.getFirst());
    if (index >= 0) {
      String url = parser.list(Setting.PEER_LISTEN).get(index);
      warnings.add(
          "%s lists several URLs; this node listens only on %s, to which other members connect"
              .formatted(settings.sourceName(Setting.PEER_LISTEN), url));
      values.put(Setting.PEER_LISTEN, new Value(url, settings.value(Setting.PEER_LISTEN).origin()));
    }
  }

  private void tokens() {
    if (current().text(Setting.AUTH_TOKEN_TTL).equals("0")) {
      reset(Setting.AUTH_TOKEN_TTL); // In etcd, 0 selects the default.
    }
    Value token = option(AUTH_TOKEN).orElse(null);
    if (token == null || token.text().strip().equals("simple")) {
      return;
    }
    Map<String, String> jwt = jwtOptions(token);
    if (!jwt.containsKey("priv-key")) {
      throw new ConfigException(
          token.sourceName()
              + " has no priv-key, which in etcd means that tokens are issued elsewhere; such"
              + " tokens are not supported, so add priv-key or use 'simple'");
    }
    values.put(Setting.AUTH_TOKEN_TTL, new Value(jwt.getOrDefault("ttl", "5m"), token.origin()));
    warnings.add(
        token.sourceName()
            + ": only ttl has an effect. Tokens are signed with a key that the cluster creates, and"
            + " other programs cannot verify them as JWTs");
  }

  /** As in etcd, a cost outside bcrypt's range selects the default. */
  private void bcryptCost() {
    try {
      SecurityConfigReader.bcryptCost(new SettingParser(current()));
    } catch (ConfigException e) {
      warnings.add(e.getMessage() + "; using " + Setting.AUTH_BCRYPT_COST.defaultValue());
      reset(Setting.AUTH_BCRYPT_COST);
    }
  }

  private static Map<String, String> jwtOptions(Value token) {
    List<String> parts = List.of(token.text().strip().split(",", -1));
    if (!parts.getFirst().equals("jwt")) {
      throw new ConfigException(
          "%s starts with '%s'; expected 'simple', or 'jwt' with options"
              .formatted(token.sourceName(), parts.getFirst()));
    }
    Map<String, String> jwt = new HashMap<>();
    for (String part : parts.subList(1, parts.size())) {
      String[] pair = part.split("=", 2);
      if (pair.length < 2 || !JWT_OPTIONS.contains(pair[0]) || jwt.put(pair[0], pair[1]) != null) {
        throw new ConfigException(
            "%s has the option '%s'; expected each of %s at most once, as name=value"
                .formatted(token.sourceName(), pair[0], JWT_OPTIONS.stream().sorted().toList()));
      }
    }
    return jwt;
  }

  private Optional<Value> option(String name) {
    return Optional.ofNullable(options.get(name)).filter(value -> !value.text().isBlank());
  }

  private boolean isOn(String name) {
    Value value = option(name).orElse(null);
    return value != null
        && switch (value.text().strip().toLowerCase(Locale.ROOT)) {
          case "true", "t", "1" -> true;
          case "false", "f", "0" -> false;
          default ->
              throw new ConfigException(
                  "%s is '%s'; expected true or false".formatted(value.sourceName(), value.text()));
        };
  }

  private void reset(Setting setting) {
    values.put(setting, new Value(Dialect.ETCD.defaultValue(setting), new SettingSource.Default()));
  }

  private ResolvedSettings current() {
    return new ResolvedSettings(Dialect.ETCD, values, List.of());
  }
}
