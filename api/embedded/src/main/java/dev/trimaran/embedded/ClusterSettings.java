package dev.trimaran.embedded;

import dev.trimaran.client.Trimaran;
import dev.trimaran.client.TrimaranBuilder;
import dev.trimaran.client.config.ClusterConfig;
import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.config.Service;
import dev.trimaran.client.config.ServiceConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Derives the settings of a member's server and client from the configuration that all instances
 * share.
 *
 * @param certificates the directory with the files of {@code trimaran cert}, or empty for clear
 *     text
 * @param overrides the user's server settings, which take precedence
 */
record ClusterSettings(
    List<ListedMember> members,
    Optional<Path> certificates,
    boolean isInsecure,
    boolean hasDashboard,
    Map<String, String> overrides) {

  private static final String COMPACTION = "store.auto-compaction-";
  private static final String BUS_SECRET = "cache.cluster-secret";

  /** The settings after which the member list no longer determines the systems' addresses. */
  private static final Pattern MOVES_PORTS =
      Pattern.compile("server.roles|(client|events|cache).(listen|advertise)");

  Map<String, String> server(ListedMember self, Path directory, boolean isTemporary) {
    Map<String, String> settings = new HashMap<>();
    for (Port port : List.of(Port.KV, Port.PEER, Port.EVENTS, Port.CACHE)) {
      settings.put(port.setting, self.address(port));
    }
    settings.put("server.roles", "kv,events,cache");
    settings.put("member.name", self.name());
    settings.put("member.data-dir", directory.toString());
    settings.put("cluster.initial", named(Port.PEER));
    if (!"revision".equalsIgnoreCase(overrides.get(COMPACTION + "mode"))) {
      settings.put(COMPACTION + "mode", "bounded");
      settings.put(COMPACTION + "retention", "5m");
    }
    settings.put("cache.max-memory-policy", "allkeys-s3fifo");
    settings.put(
        "cache.save", ""); // A snapshot would bring invalidated entries back after a crash.
    if (!isTemporary && overrides.getOrDefault("server.roles", "cache").contains("cache")) {
      settings.put("cache.shards", overrides.getOrDefault("cache.vnodes", "256"));
      settings.put(Port.CACHE_CLUSTER.setting, self.address(Port.CACHE_CLUSTER));
      settings.put(Port.CACHE_BUS.setting, self.address(Port.CACHE_BUS));
    }
    boolean isTraced =
        hasDashboard
            || overrides.containsKey("trace.file")
            || overrides.containsKey(Port.DASHBOARD.setting);
    settings.put("trace.bytes", isTraced ? "2mb" : "0");
    if (hasDashboard) {
      settings.put(Port.DASHBOARD.setting, self.address(Port.DASHBOARD));
      settings.put("dashboard.nodes", named(Port.DASHBOARD));
    }
    addSecurity(settings, self.name());
    settings.putAll(overrides);
    return settings;
  }

  private void addSecurity(Map<String, String> settings, String name) {
    settings.put("security.insecure-bind", Boolean.toString(isInsecure));
    if ((isInsecure || certificates.isPresent()) && !overrides.containsKey(BUS_SECRET + "-file")) {
      // The server demands a value. The bus is protected by peer certificates, or is as open as the
      // other ports.
      settings.put(BUS_SECRET, "embedded");
    }
    certificates.ifPresent(files -> {
      addTls(settings, "tls.", files.resolve(name), files.resolve("ca"));
      addTls(settings, "peer.tls-", files.resolve(name + "-peer"), files.resolve("peer-ca"));
      if (overrides.keySet().stream().noneMatch(key -> key.matches("events.*password.*"))) {
        settings.put("events.authentication", "off"); // Client certificates are required instead.
      }
    });
  }

  private static void addTls(
      Map<String, String> settings, String prefix, Path own, Path authority) {
    settings.put(prefix + "cert", own + ".crt");
    settings.put(prefix + "key", own + ".key");
    settings.put(prefix + "ca", authority + ".crt");
    if (Files.exists(Path.of(authority + ".crl"))) {
      settings.put(prefix + "crl", authority + ".crl");
    }
  }

  /** Returns the settings of the client of an instance, whose name is empty if it has none. */
  TrimaranBuilder client(String name) {
    TrimaranBuilder client = Trimaran.builder();
    certificates.ifPresent(files -> {
      String owner = name.isEmpty() ? "client" : name;
      client
          .trustedCertificates(files.resolve("ca.crt"))
          .clientCertificate(files.resolve(owner + ".crt"), files.resolve(owner + ".key"));
    });
    if (overrides.keySet().stream().anyMatch(MOVES_PORTS.asMatchPredicate())) {
      return client.uri(uri(name));
    }
    // Discovery would miss the members that have not started yet. The builder replaces the timeout.
    Map<Service, ServiceConfig> services = new EnumMap<>(Service.class);
    for (Service service : Service.values()) {
      services.put(
          service,
          new ServiceConfig(
              addresses(Port.of(service), name), Credentials.NONE, Duration.ofSeconds(1)));
    }
    return client.cluster(new ClusterConfig(services));
  }

  String uri(String first) {
    return (certificates.isPresent() ? "trimarans://" : "trimaran://")
        + String.join(",", addresses(Port.KV, first));
  }

  private List<String> addresses(Port port, String first) {
    return members.stream()
        .sorted(Comparator.comparing(member -> !member.name().equals(first)))
        .map(member -> member.address(port))
        .toList();
  }

  private String named(Port port) {
    return members.stream()
        .map(member -> member.name() + "=" + member.address(port))
        .collect(Collectors.joining(","));
  }

  /** Omits the overrides, which may contain passwords. */
  @Override
  public String toString() {
    return named(Port.KV);
  }
}
