package dev.trimaran.server.config;

import dev.trimaran.base.codec.Address;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Translates the configuration of a Redis container into Trimaran settings. This covers the flags
 * of {@code redis-server} and the environment variables of Bitnami's Redis and Valkey images, of
 * Valkey's own image and of Redis Stack.
 */
final class RedisImage {

  static final String PREFIX = "REDIS_";
  static final String VALKEY_PREFIX = "VALKEY_";
  static final String NO_PASSWORD = "ALLOW_EMPTY_PASSWORD";
  static final List<String> DIRECTORIES =
      List.of("/data", "/bitnami/redis/data", "/bitnami/valkey/data");

  /**
   * Matches the beginning of common Redis flags, including flags that Trimaran does not support.
   */
  static final String TYPICAL_FLAGS =
      "--(append|save|max(memory|clients)|requirepass|protected-mode|port|bind|dir|databases"
          + "|loglevel|timeout|notify-keyspace|replicaof|slaveof|masterauth|tls-port|cluster-enabled)";

  private static final Pattern WORD = Pattern.compile("([\"'])(.*?)\\1|\\S+");

  private final ImageOptions options = new ImageOptions();

  private final String prefix;

  private RedisImage(String prefix) {
    this.prefix = prefix;
  }

  /**
   * Reads the options of a Redis container.
   *
   * @param words the container's command
   * @param flags the command without {@code redis-server}
   */
  static ImageOptions read(
      List<String> words,
      List<String> flags,
      Map<String, String> environment,
      ImageVolumes volumes) {
    boolean isValkey = environment.keySet().stream().anyMatch(n -> n.startsWith(VALKEY_PREFIX));
    var image = new RedisImage(isValkey ? VALKEY_PREFIX : PREFIX);
    ImageOptions options = image.options;
    options.addVariables(environment, PREFIX, VALKEY_PREFIX);
    String open = environment.get(NO_PASSWORD);
    if (open != null) {
      options.put(NO_PASSWORD, new Value(open, new SettingSource.Environment(NO_PASSWORD)));
    }
    options.addFlags(flags);
    options.reject(
        "it would be visible to every user of this machine, so set REDIS_PASSWORD instead",
        "requirepass");
    for (String more : List.of("EXTRA_FLAGS", "ARGS")) {
      options.take(more).ifPresent(value -> options.addFlags(split(value.text())));
    }
    image.rejectUnsupported();
    image.configureAccess();
    // Bitnami's image has other defaults than the official images.
    boolean bitnami =
        words.size() == flags.size()
            && !environment.containsKey("REDIS_ARGS")
            && (open != null || environment.keySet().stream().anyMatch(RedisImage::isOfBitnami));
    image.configureDirectory(volumes, bitnami, bitnami && words.isEmpty());
    image.configureStorage();
    for (SettingSource unknown : options.unused()) {
      if (unknown instanceof SettingSource.Flag) {
        throw new ConfigException(unknown + " is not supported; remove it");
      }
    }
    return options;
  }

  /** Valkey's own image has a single variable, which therefore does not identify Bitnami's. */
  private static boolean isOfBitnami(String variable) {
    return variable.startsWith(PREFIX)
        || (variable.startsWith(VALKEY_PREFIX) && !variable.equals("VALKEY_EXTRA_FLAGS"));
  }

  /**
   * Splits the value of an environment variable into command-line arguments. Quoted text counts as
   * one argument.
   */
  private static List<String> split(String flags) {
    return WORD.matcher(flags)
        .results()
        .map(word -> word.group(1) == null ? word.group() : word.group(2))
        .toList();
  }

  private void rejectUnsupported() {
    String cluster = "to run a cache cluster, set TRIMARAN_CACHE_SHARDS";
    options.reject(cluster, "MASTER_HOST", "PRIMARY_HOST", "NODES", "SENTINEL_HOST");
    Value mode = options.take("REPLICATION_MODE").orElse(null);
    if (mode != null && !mode.text().matches("master|primary")) {
      options.reject(cluster, "REPLICATION_MODE");
    }
    options.reject(
        "define users in the file users.acl in the data directory", "ACLFILE", "DISABLE_COMMANDS");
    options.reject("pass its settings as flags in " + prefix + "EXTRA_FLAGS", "OVERRIDES_FILE");
    options.reject("provide a key without a password", "TLS_KEY_FILE_PASS");
    options.reject("set " + prefix + "TLS_CA_FILE to a single file", "TLS_CA_DIR");
  }

  private void configureAccess() {
    options.set(Setting.ROLES, "cache");
    String port = options.text("6379", "port", "PORT_NUMBER");
    if (options.isOn(false, "TLS_ENABLED")) {
      port = options.text("6379", "TLS_PORT_NUMBER", "TLS_PORT");
      configureTls();
    } else if (!options.text("0", "tls-port").equals("0")) {
      if (!port.equals("0")) {
        throw new ConfigException(
            "the cache cannot serve clear text on one port and TLS on another; add --port 0");
      }
      port = options.text("0", "tls-port");
      configureTls();
    }
    boolean remote = options.isOn(true, "ALLOW_REMOTE_CONNECTIONS");
    String host = options.text(remote ? "0.0.0.0" : "127.0.0.1", "bind");
    options.set(Setting.CACHE_LISTEN, Address.format(host, port));
    // A requirepass flag on the real command line has already been rejected. Any value found here
    // comes from an environment variable such as REDIS_ARGS, which is not visible in the process
    // list.
    options
        .take("requirepass", "PASSWORD")
        .ifPresent(password -> options.set(Setting.CACHE_PASSWORD, password.text()));
    options.copy(Setting.CACHE_PASSWORD_FILE, "PASSWORD_FILE");
    boolean allowed = options.isOn(false, NO_PASSWORD);
    if (!options.isOn(true, "protected-mode") || allowed) {
      options.set(Setting.SECURITY_INSECURE_BIND, "true");
    }
  }

  private void configureTls() {
    if (options.text("yes", "TLS_AUTH_CLIENTS").equalsIgnoreCase("optional")) {
      // Only the general settings can make a client certificate optional.
      require(Setting.TLS_CERT, "TLS_CERT_FILE");
      require(Setting.TLS_KEY, "TLS_KEY_FILE");
      require(Setting.TLS_CA, "TLS_CA_FILE", "tls-ca-cert-file");
      options.copy(Setting.TLS_CLIENT_AUTH, "TLS_AUTH_CLIENTS");
    } else {
      require(Setting.CACHE_TLS_CERT, "TLS_CERT_FILE");
      require(Setting.CACHE_TLS_KEY, "TLS_KEY_FILE");
      if (options.isOn(true, "TLS_AUTH_CLIENTS")) {
        require(Setting.CACHE_TLS_CA, "TLS_CA_FILE", "tls-ca-cert-file");
      } else {
        options.take("tls-ca-cert-file"); // Redis uses it for replication, which has its own CA.
      }
    }
    options
        .take("tls-protocols")
        .ifPresent(protocols -> {
          List<String> versions = Stream.of(protocols.text().split("\\s+")).sorted().toList();
          options.set(Setting.TLS_MIN_VERSION, new Value(versions.getFirst(), protocols.origin()));
          options.set(Setting.TLS_MAX_VERSION, new Value(versions.getLast(), protocols.origin()));
        });
  }

  /** Copies an option that TLS needs. Its first name is the variable, and its last the flag. */
  private void require(Setting setting, String... names) {
    if (options.take(names).isEmpty()) {
      throw new ConfigException(
          options.isOn(false, "TLS_ENABLED")
              ? prefix + "TLS_ENABLED needs " + prefix + names[0]
              : "--tls-port needs --"
                  + names[names.length - 1].toLowerCase(Locale.ROOT).replace('_', '-'));
    }
    options.copy(setting, names);
  }

  /** Release 0.7.0 used Bitnami's defaults only without flags, and its data keeps its defaults. */
  private void configureDirectory(ImageVolumes volumes, boolean bitnami, boolean wasBitnami) {
    String released = DIRECTORIES.get(wasBitnami ? 1 : 0);
    String chosen =
        volumes.choose(released, bitnami ? bitnamiDirectory(volumes) : "/data", DIRECTORIES);
    String directory = options.text(chosen, "dir", "DATA_DIR");
    options.set(Setting.CACHE_DIR, directory); // the directory that holds Redis's dump.rdb
    options.set(Setting.DATA_DIR, directory + "/trimaran");
    // A later release may have chosen the same directory because it is on a volume, with a log.
    String used = Path.of(directory).toAbsolutePath().toString();
    boolean isWithoutLog =
        !wasBitnami
            && (directory.equals(released) || !directory.equals(chosen))
            && volumes.hasFile(used, ".*")
            && !volumes.hasFile(used, "cache-.*\\.log");
    boolean appendOnly = options.isOn(bitnami && !isWithoutLog, "appendonly", "AOF_ENABLED");
    options.set(Setting.CACHE_APPEND_ONLY, Boolean.toString(appendOnly));
  }

  /** Releases before 0.9.0 used Redis's directory for Valkey too, and data is never moved. */
  private String bitnamiDirectory(ImageVolumes volumes) {
    String redis = DIRECTORIES.get(1);
    String valkey = DIRECTORIES.get(2);
    boolean isValkey = prefix.equals(VALKEY_PREFIX) || volumes.hasFile(valkey, ".*");
    return isValkey && !volumes.hasFile(redis, ".*") ? valkey : redis;
  }

  private void configureStorage() {
    options
        .take("RDB_POLICY")
        .ifPresent(points -> options.set(Setting.CACHE_SAVE, points.text().replace('#', ' ')));
    if (options.isOn(false, "RDB_POLICY_DISABLED")) {
      options.set(Setting.CACHE_SAVE, "");
    }
    options.copy(Setting.CACHE_SAVE, "save");
    options.copy(Setting.CACHE_APPEND_FSYNC, "appendfsync");
    options.copy(Setting.CACHE_MAX_MEMORY, "maxmemory");
    options.copy(Setting.CACHE_MAX_MEMORY_POLICY, "maxmemory-policy");
    options.copy(Setting.CACHE_MAX_CLIENTS, "maxclients");
    options.copy(Setting.CACHE_DATABASES, "databases");
    options.copy(Setting.CACHE_TIMEOUT_SECONDS, "timeout");
    options.copy(Setting.CACHE_KEYSPACE_EVENTS, "notify-keyspace-events");
    options.take("loglevel").ifPresent(level -> options.set(Setting.LOG_LEVEL, level(level)));
  }

  private static String level(Value redisLevel) {
    return switch (redisLevel.text()) {
      case "debug", "verbose" -> "debug";
      case "warning", "nothing" -> "warn";
      default -> "info";
    };
  }
}
