package dev.trimaran.cache.node.shell;

import dev.trimaran.cache.core.commands.acl.Users;
import dev.trimaran.cache.core.commands.settings.ParameterType;
import dev.trimaran.cache.core.commands.settings.Settings;
import dev.trimaran.cache.core.protocol.resp.RequestLimits;
import dev.trimaran.cache.node.listener.CacheListener;
import dev.trimaran.cache.node.listener.ClientLimits;
import dev.trimaran.cache.node.listener.OutputLimit;
import dev.trimaran.cache.node.model.CacheConfig;
import dev.trimaran.cache.node.model.LogGrowth;
import dev.trimaran.cache.node.model.SavePoint;
import dev.trimaran.cache.node.model.SyncPolicy;
import dev.trimaran.cache.node.persistence.Persistence;
import java.io.File;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects the parameters of {@code CONFIG GET} and {@code CONFIG SET} to the node's actual socket
 * and persistence settings.
 */
final class NodeParameters {
  private static final Logger LOG = LoggerFactory.getLogger(NodeParameters.class);

  private static final String OUTPUT_BUFFER_LIMIT = "client-output-buffer-limit";
  private static final String REWRITE_PERCENTAGE = "auto-aof-rewrite-percentage";
  private static final String REWRITE_MIN_SIZE = "auto-aof-rewrite-min-size";

  private final Settings settings;

  NodeParameters(Settings settings) {
    this.settings = settings;
  }

  /** Sets the parameters from the configuration of the node. */
  void set(CacheConfig config) {
    settings.set("maxclients", Integer.toString(config.listeners().maxClients()));
    settings.set("timeout", Integer.toString(config.listeners().idleSeconds()));
    settings.set("notify-keyspace-events", config.keyspaceEvents());
    config.listeners().addresses().stream()
        .findFirst()
        .ifPresent(address -> {
          settings.fixed("bind", address.getHostString());
          settings.fixed("port", Integer.toString(address.getPort()));
        });
    settings.fixed("enable-debug-command", config.debugCommand());
    settings.add("appendonly", ParameterType.custom(NodeParameters::withoutDisk), "no", _ -> {});
    password(config);
    settings.markConfigured(
        "maxmemory",
        "maxmemory-policy",
        "maxclients",
        "timeout",
        "notify-keyspace-events",
        "requirepass");
  }

  /**
   * Gives the default user the configured password, overriding any password that was loaded from a
   * saved file.
   */
  void password(CacheConfig config) {
    String saved = settings.text("requirepass");
    if (!saved.isEmpty() && !saved.equals(config.password().orElse(saved))) {
      LOG.warn(
          "the configured password differs from the one that CONFIG REWRITE saved; a standalone"
              + " cache uses the configured password, so change the password in the configuration");
    }
    config.password().ifPresent(password -> settings.set("requirepass", password));
  }

  /** Sets the parameters that backup tools read to locate the files. */
  void directory(String path, Persistence persistence) {
    settings.fixed("dir", path);
    settings.fixed("dbfilename", persistence::snapshotName);
    settings.fixed("aclfile", path + File.separator + Users.FILE);
  }

  /** Updates the listener's client limits whenever one of the connection parameters changes. */
  void bind(CacheListener listener) {
    for (String name :
        List.of(
            "maxclients",
            "timeout",
            "tcp-keepalive",
            "proto-max-bulk-len",
            "client-query-buffer-limit",
            OUTPUT_BUFFER_LIMIT)) {
      settings.watch(name, _ -> listener.limits(limits()));
    }
  }

  /**
   * Makes {@code CONFIG GET} and {@code CONFIG SET} read and change the settings of {@code
   * persistence}.
   */
  void bind(Persistence persistence, Consumer<Boolean> appendOnly) {
    settings.addLive(
        "appendonly",
        ParameterType.flag(),
        () -> persistence.durability().appendOnly() ? "yes" : "no",
        text -> appendOnly.accept(text.equals("yes")));
    settings.addLive(
        "appendfsync",
        ParameterType.oneOf("always", "everysec", "no"),
        () -> persistence.durability().sync().name().toLowerCase(Locale.ROOT),
        text -> persistence.sync(SyncPolicy.valueOf(text.toUpperCase(Locale.ROOT))));
    settings.addLive(
        "save",
        ParameterType.custom(text -> SavePoint.text(points(text))),
        () -> SavePoint.text(persistence.durability().savePoints()),
        text -> persistence.savePoints(points(text)));
    settings.markConfigured("appendonly", "appendfsync", "save");
    if (!persistence.durability().appendOnly()
        && persistence.durability().sync() == SyncPolicy.ALWAYS) {
      LOG.warn(
          "--cache-append-fsync always has no effect while the append-only log is off; add"
              + " --cache-append-only to sync every write to disk");
    }
    for (String name : List.of(REWRITE_PERCENTAGE, REWRITE_MIN_SIZE)) {
      settings.watch(
          name,
          _ ->
              persistence.growth(
                  new LogGrowth(
                      settings.number(REWRITE_PERCENTAGE), settings.number(REWRITE_MIN_SIZE))));
    }
  }

  private static String withoutDisk(String text) {
    String value = ParameterType.flag().normalize(text);
    if (value.equals("yes")) {
      throw new IllegalArgumentException("this cache was started without a data directory");
    }
    return value;
  }

  private static List<SavePoint> points(String text) {
    try {
      return SavePoint.parse(text);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("Invalid save parameters", e);
    }
  }

  private ClientLimits limits() {
    ClientLimits defaults = ClientLimits.DEFAULT;
    RequestLimits request = defaults.request();
    Map<String, OutputLimit> outputs = outputs(settings.text(OUTPUT_BUFFER_LIMIT));
    return new ClientLimits(
        (int) settings.number("maxclients"),
        new RequestLimits(
            (int) Math.min(settings.number("proto-max-bulk-len"), request.bulkBytes()),
            request.arguments(),
            request.lineBytes(),
            request.unauthenticatedArguments(),
            request.unauthenticatedBulkBytes()),
        Math.min(settings.number("client-query-buffer-limit"), defaults.queryBytes()),
        (int) settings.number("timeout"),
        (int) settings.number("tcp-keepalive"),
        defaults.frameSeconds(),
        defaults.waitingBytes(),
        defaults.stuckSeconds(),
        outputs.getOrDefault("normal", defaults.normal()),
        outputs.getOrDefault("pubsub", defaults.pubsub()));
  }

  /** Parses groups of four words: client class, hard limit, soft limit and seconds. */
  private static Map<String, OutputLimit> outputs(String text) {
    Map<String, OutputLimit> limits = new HashMap<>();
    String[] words = text.split(" ");
    for (int i = 0; i < words.length; i += 4) {
      limits.put(
          words[i],
          new OutputLimit(
              Long.parseLong(words[i + 1]),
              Long.parseLong(words[i + 2]),
              Integer.parseInt(words[i + 3])));
    }
    return limits;
  }
}
