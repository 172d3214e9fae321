package dev.trimaran.server.config;

import dev.trimaran.cache.core.store.StoreConfig;
import dev.trimaran.cache.node.model.CacheConfig;
import dev.trimaran.cache.node.model.SavePoint;
import dev.trimaran.cache.node.model.SyncPolicy;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Reads the {@code cache} section of the settings. */
final class CacheConfigReader {

  private static final int MAX_SECONDS = 1_000_000_000;
  private static final String AUTO = "auto";
  private static final Set<String> POLICIES =
      Set.of(
          AUTO,
          "noeviction",
          "allkeys-s3fifo",
          "allkeys-lru",
          "allkeys-lfu",
          "allkeys-random",
          "volatile-lru",
          "volatile-lfu",
          "volatile-random",
          "volatile-ttl");

  private final ResolvedSettings settings;
  private final SettingParser parser;

  CacheConfigReader(ResolvedSettings settings, SettingParser parser) {
    this.settings = settings;
    this.parser = parser;
  }

  ServerConfig.Cache read(Path dataDir, Optional<ServerConfig.Ring> ring, Optional<TlsConfig> tls) {
    Optional<String> password = password();
    List<HostPort> listen = parser.addresses(Setting.CACHE_LISTEN);
    if (password.isEmpty()) {
      listen.forEach(address -> checkBind(Setting.CACHE_LISTEN, address, tls));
      ring.ifPresent(node -> checkBind(Setting.CACHE_CLUSTER_LISTEN, node.clusterListen(), tls));
    }
    return new ServerConfig.Cache(
        parser.path(Setting.CACHE_DIR).orElse(dataDir.resolve("cache")),
        new CacheConfig(
            new CacheConfig.Listeners(
                listen.stream().map(HostPort::resolve).toList(),
                parser.oneOf(Setting.CACHE_TRANSPORT, Set.of("auto", "epoll", "io_uring", "nio")),
                ownTls(),
                (int) parser.number(Setting.CACHE_MAX_CLIENTS, 1, 1_000_000),
                (int) parser.number(Setting.CACHE_TIMEOUT_SECONDS, 0, MAX_SECONDS)),
            memory(),
            durability(),
            password,
            keyspaceEvents(),
            parser.oneOf(Setting.CACHE_DEBUG_COMMAND, Set.of("no", "local", "yes")),
            parser.isTrue(Setting.CACHE_IMPORT_SKIP_UNSUPPORTED)),
        ring);
  }

  private CacheConfig.Memory memory() {
    long limit = parser.bytes(Setting.CACHE_MAX_MEMORY);
    String policy = parser.oneOf(Setting.CACHE_MAX_MEMORY_POLICY, POLICIES);
    if (policy.equals(AUTO)) {
      policy = limit > 0 ? "allkeys-s3fifo" : "noeviction";
    }
    return new CacheConfig.Memory(
        limit, policy, (int) parser.number(Setting.CACHE_DATABASES, 1, StoreConfig.MAX_DATABASES));
  }

  private String keyspaceEvents() {
    String letters = settings.text(Setting.CACHE_KEYSPACE_EVENTS);
    if (!letters.matches("[KEAg$lshzxetdmn]*")) {
      throw settings.error(
          "%s is '%s'; use only the letters KEAg$lshzxetdmn, such as Ex for expired keys",
          Setting.CACHE_KEYSPACE_EVENTS, letters);
    }
    return letters;
  }

  private CacheConfig.Durability durability() {
    String sync = parser.oneOf(Setting.CACHE_APPEND_FSYNC, Set.of("always", "everysec", "no"));
    return new CacheConfig.Durability(
        parser
            .oneOf(Setting.CACHE_APPEND_ONLY, Set.of("true", "false", "yes", "no"))
            .matches("true|yes"),
        SyncPolicy.valueOf(sync.toUpperCase(Locale.ROOT)),
        savePoints());
  }

  private List<SavePoint> savePoints() {
    try {
      return SavePoint.parse(settings.text(Setting.CACHE_SAVE));
    } catch (IllegalArgumentException e) {
      throw settings.invalid(
          Setting.CACHE_SAVE, "expected pairs of seconds and changes, such as 3600 1 300 100");
    }
  }

  /**
   * Reads the password. The password is not accepted as a flag, because every user of the machine
   * can see the command line of a process.
   */
  private Optional<String> password() {
    Optional<String> password =
        parser.password(Setting.CACHE_PASSWORD, Setting.CACHE_PASSWORD_FILE);
    // Unlike the other passwords, this setting may have several lines.
    return settings.isGiven(Setting.CACHE_PASSWORD)
        ? Optional.of(settings.text(Setting.CACHE_PASSWORD))
        : password;
  }

  /** Returns the files of {@code cache.tls-*}, which {@link SecurityConfigReader} has checked. */
  private Optional<CacheConfig.Tls> ownTls() {
    return parser
        .path(Setting.CACHE_TLS_CERT)
        .map(certificate ->
            new CacheConfig.Tls(
                certificate,
                parser.path(Setting.CACHE_TLS_KEY).orElseThrow(),
                parser.path(Setting.CACHE_TLS_CA)));
  }

  private void checkBind(Setting setting, HostPort address, Optional<TlsConfig> tls) {
    boolean requiresClientCertificate = tls.filter(TlsConfig::authenticates).isPresent();
    if (!parser.allowsInsecureBind() && !requiresClientCertificate && !address.isLoopback()) {
      throw new ConfigException(
          "%s is %s, which other machines can reach, but no password is required; set"
                  .formatted(settings.sourceName(setting), address)
              + " TRIMARAN_CACHE_PASSWORD or --cache-password-file, listen on 127.0.0.1, or pass"
              + " --insecure-bind if the network is trusted");
    }
  }
}
