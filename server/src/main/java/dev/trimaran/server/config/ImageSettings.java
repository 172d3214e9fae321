package dev.trimaran.server.config;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a server that runs in Trimaran's container image. The image is a drop-in
 * replacement for the etcd, Redis and KurrentDB images. This class inspects the container's command
 * and environment variables to detect which product is being replaced.
 */
public record ImageSettings(Dialect dialect, ResolvedSettings settings) {

  private static final List<String> ETCD_DIRECTORIES = List.of("/data", "/bitnami/etcd/data");

  /**
   * Matches the environment variables that Kubernetes sets for each service. They must be ignored,
   * because a service named {@code redis} defines {@code REDIS_PORT} in every pod. That variable
   * would make every Trimaran container start as a cache.
   */
  private static final Pattern SERVICE_VARIABLE =
      Pattern.compile(".*_(SERVICE_(HOST|PORT.*)|PORT_\\d+_(TCP|UDP).*)=.*|.*_PORT=(tcp|udp)://.*");

  private static final String NO_AUTHENTICATION = "ALLOW_NONE_AUTHENTICATION";
  private static final String ROOT_PASSWORD = "ETCD_ROOT_PASSWORD";

  private enum Product {
    ETCD("--[a-z-]+-urls", "ETCD_", NO_AUTHENTICATION),
    REDIS(
        RedisImage.TYPICAL_FLAGS,
        RedisImage.PREFIX,
        RedisImage.VALKEY_PREFIX,
        RedisImage.NO_PASSWORD),
    KURRENTDB(
        "(?i)--(insecure($|=)|certificate.?file)", KurrentImage.PREFIX, KurrentImage.OLD_PREFIX),
    TRIMARAN("--roles", "TRIMARAN_ROLES", "TRIMARAN_CONFIG");

    /** Matches the beginning of this product's variables. */
    private final Pattern variables;

    /** Matches the beginning of flags that only this product has. */
    private final Pattern flags;

    Product(String flags, String... variablePrefixes) {
      this.flags = Pattern.compile(flags);
      this.variables = Pattern.compile(String.join("|", variablePrefixes));
    }

    boolean hasVariablesIn(Map<String, String> environment) {
      return environment.keySet().stream().anyMatch(name -> variables.matcher(name).lookingAt());
    }
  }

  /**
   * Derives the settings from a container's command and environment.
   *
   * @param words the container's command
   * @throws ConfigException if an option is invalid, or unsupported and unsafe to ignore
   */
  public static ImageSettings of(List<String> words, Map<String, String> all) {
    return of(words, all, new ImageVolumes(Path.of("/")));
  }

  static ImageSettings of(List<String> words, Map<String, String> all, ImageVolumes volumes) {
    Map<String, String> environment = new HashMap<>(all);
    environment
        .entrySet()
        .removeIf(
            one -> one.getValue().isEmpty() || SERVICE_VARIABLE.matcher(one.toString()).matches());
    return switch (product(words, environment)) {
      case ETCD -> etcd(flags(words), environment, volumes).checked(volumes, ETCD_DIRECTORIES);
      case REDIS ->
          withTrimaranDialect(RedisImage.read(words, flags(words), environment, volumes), all)
              .checked(volumes, RedisImage.DIRECTORIES);
      case KURRENTDB ->
          withTrimaranDialect(KurrentImage.read(words, environment, volumes), all)
              .checked(volumes, KurrentImage.DIRECTORIES);
      case TRIMARAN -> {
        var given = ResolvedSettings.of(Dialect.TRIMARAN, flags(words), all);
        var options = new ImageOptions();
        options.set(Setting.DATA_DIR, "/data");
        yield new ImageSettings(Dialect.TRIMARAN, mergeAsDefaults(given, options))
            .checked(volumes, List.of());
      }
    };
  }

  /** Returns the directory of the node's data. */
  public String directory() {
    String cache = settings.text(Setting.CACHE_DIR);
    return settings.text(Setting.ROLES).equals("cache") && !cache.isEmpty()
        ? cache
        : settings.text(Setting.DATA_DIR);
  }

  private ImageSettings checked(ImageVolumes volumes, List<String> directories) {
    List<String> warnings = new ArrayList<>(settings.warnings());
    warnings.addAll(volumes.warnings(directory(), directories));
    return new ImageSettings(
        dialect, new ResolvedSettings(settings.dialect(), settings.values(), warnings));
  }

  private static List<String> flags(List<String> words) {
    boolean command = !words.isEmpty() && !words.getFirst().startsWith("-");
    return command ? words.subList(1, words.size()) : words;
  }

  private static Product product(List<String> words, Map<String, String> environment) {
    if (flags(words).size() < words.size()) {
      return switch (words.getFirst().substring(words.getFirst().lastIndexOf('/') + 1)) {
        case "etcd" -> Product.ETCD;
        case "redis-server", "valkey-server" -> Product.REDIS;
        case "server" -> Product.TRIMARAN;
        case String file when file.endsWith(".conf") ->
            throw new ConfigException(
                "the image does not read a configuration file; pass the settings in %s as flags"
                    .formatted(file));
        default ->
            throw new ConfigException(
                "the image's command must be etcd, redis-server or server; to run other"
                    + " subcommands, set the entry point to trimaran");
      };
    }
    if (Product.TRIMARAN.hasVariablesIn(environment)) {
      return Product.TRIMARAN;
    }
    List<Product> found =
        List.of(Product.values()).stream().filter(one -> one.hasVariablesIn(environment)).toList();
    if (found.size() > 1) {
      throw new ConfigException(
          "there are variables for %s; keep only one product's variables, or set TRIMARAN_ROLES"
              .formatted(found));
    }
    if (words.isEmpty()) {
      return found.isEmpty() ? Product.TRIMARAN : found.getFirst();
    }
    // KurrentDB's flags take precedence over Redis variables, which are often present only because
    // several services share one environment file.
    Product byFlags = byFlags(words);
    if (found.isEmpty() || found.contains(Product.REDIS) && byFlags == Product.KURRENTDB) {
      return byFlags == null ? Product.KURRENTDB : byFlags;
    }
    return found.getFirst();
  }

  /** Returns the product that the flags are meant for, or null if no flag identifies it. */
  private static @Nullable Product byFlags(List<String> words) {
    for (Product product :
        List.of(Product.KURRENTDB, Product.TRIMARAN, Product.ETCD, Product.REDIS)) {
      if (words.stream().anyMatch(word -> product.flags.matcher(word).lookingAt())) {
        return product;
      }
    }
    return null;
  }

  /**
   * Reads the settings of a container that replaces etcd. By default, the server listens only on
   * loopback. If {@code ALLOW_NONE_AUTHENTICATION} is enabled or a root password is set, it listens
   * on every interface, as Bitnami's etcd image does.
   */
  private static ImageSettings etcd(
      List<String> flags, Map<String, String> environment, ImageVolumes volumes) {
    var options = new ImageOptions();
    for (String name : List.of(ROOT_PASSWORD, ROOT_PASSWORD + "_FILE", NO_AUTHENTICATION)) {
      String text = environment.remove(name);
      if (text != null) {
        options.put(name, new Value(text, new SettingSource.Environment(name)));
      }
    }
    options.copy(Setting.AUTH_ROOT_PASSWORD, ROOT_PASSWORD);
    options.copy(Setting.AUTH_ROOT_PASSWORD_FILE, ROOT_PASSWORD + "_FILE");
    boolean bitnami =
        options.isOn(false, NO_AUTHENTICATION)
            || options.take(ROOT_PASSWORD, ROOT_PASSWORD + "_FILE").isPresent();
    String usual = ETCD_DIRECTORIES.get(bitnami ? 1 : 0);
    options.set(Setting.DATA_DIR, volumes.choose(usual, usual, ETCD_DIRECTORIES));
    if (bitnami) {
      options.set(Setting.CLIENT_LISTEN, "http://0.0.0.0:2379");
      options.set(Setting.CLIENT_ADVERTISE, "127.0.0.1:2379");
      if (environment.containsKey("ETCD_INITIAL_CLUSTER")) {
        options.set(Setting.PEER_LISTEN, "http://0.0.0.0:2380");
      }
    }
    var given = ResolvedSettings.of(Dialect.ETCD, flags, environment);
    return new ImageSettings(Dialect.ETCD, mergeAsDefaults(given, options));
  }

  private static ImageSettings withTrimaranDialect(
      ImageOptions options, Map<String, String> environment) {
    var given = ResolvedSettings.of(Dialect.TRIMARAN, List.of(), environment);
    return new ImageSettings(Dialect.TRIMARAN, mergeAsDefaults(given, options));
  }

  /** Merges the image options into the settings. Explicitly given settings take precedence. */
  private static ResolvedSettings mergeAsDefaults(ResolvedSettings given, ImageOptions options) {
    Map<Setting, Value> values = new EnumMap<>(given.values());
    options
        .settings()
        .forEach((setting, value) -> {
          if (given.value(setting).origin() instanceof SettingSource.Default) {
            values.put(setting, value);
          }
        });
    List<String> warnings = new ArrayList<>(given.warnings());
    if (!options.unused().isEmpty()) {
      warnings.add(
          options.unused().stream()
              .map(Object::toString)
              .collect(
                  Collectors.joining(", ", "these options are accepted but have no effect: ", "")));
    }
    return new ResolvedSettings(given.dialect(), values, warnings);
  }
}
