package dev.trimaran.server.config;

import dev.trimaran.base.codec.Address;
import dev.trimaran.base.file.PemFile;
import dev.trimaran.base.tls.CertificateNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Translates KurrentDB's environment variables and flags into Trimaran settings. The older names
 * used by EventStoreDB are also accepted.
 *
 * <p>In an event store cluster, each node must run on its own host and list all other nodes as
 * gossip seeds. All nodes must use the same replication port. With TLS, their certificates must
 * have the same common name, and {@code TRUSTED_ROOT_CERTIFICATES_PATH} must contain exactly one
 * certificate file.
 */
final class KurrentImage {

  static final String PREFIX = "KURRENTDB_";
  static final String OLD_PREFIX = "EVENTSTORE_";
  static final List<String> DIRECTORIES = List.of("/var/lib/kurrentdb", "/var/lib/eventstore");

  private static final Pattern CERTIFICATE_FILE = Pattern.compile(".*\\.(crt|cert|cer|pem)");

  private final ImageOptions options = new ImageOptions();

  private KurrentImage() {}

  static ImageOptions read(
      List<String> words, Map<String, String> environment, ImageVolumes volumes) {
    var image = new KurrentImage();
    ImageOptions options = image.options;
    options.addVariables(environment, OLD_PREFIX);
    options.addVariables(environment, PREFIX);
    options.addFlags(words);
    options.reject("use environment variables instead", "CONFIG");
    options.reject("list the other nodes in KURRENTDB_GOSSIP_SEED", "CLUSTER_DNS");
    options.reject(
        "provide the certificate and key as PEM files without a password",
        "CERTIFICATE_PASSWORD",
        "CERTIFICATE_PRIVATE_KEY_PASSWORD");
    if (options.isOn(false, "READ_ONLY_REPLICA")) {
      options.reject("every node is a voting member", "READ_ONLY_REPLICA");
    }
    options.set(Setting.ROLES, "events");
    boolean old = environment.keySet().stream().anyMatch(name -> name.startsWith(OLD_PREFIX));
    String usual = DIRECTORIES.get(old ? 1 : 0);
    String directory = options.text(volumes.choose(usual, usual, DIRECTORIES), "DB");
    options.set(Setting.DATA_DIR, directory + "/trimaran");
    image.configureSecurity();
    image.configureAddresses(environment.getOrDefault("HOSTNAME", "127.0.0.1"));
    // A cluster that an earlier release started with TRIMARAN_INSECURE_BIND, or on loopback, has
    // clear-text peers. Requiring TLS before the operator asks for it would split a rolling
    // upgrade.
    boolean hasClearPeers =
        ("true".equalsIgnoreCase(environment.get("TRIMARAN_INSECURE_BIND"))
                || new HostPort(options.text("0.0.0.0", "REPLICATION_IP", "INT_IP"), 0)
                    .isLoopback())
            && !environment.containsKey("TRIMARAN_PEER_TLS_MODE");
    if (!hasClearPeers
        && !options.isOn(false, "INSECURE")
        && !options.text("1", "CLUSTER_SIZE").equals("1")) {
      image.configurePeerTls(environment);
    }
    return options;
  }

  /**
   * Secures the traffic between nodes as KurrentDB does: with the node's certificate, the trusted
   * root, and a common name that is reserved for nodes. The same root often signs the certificates
   * of users, so the name defaults to the common name of this node's own certificate.
   */
  private void configurePeerTls(Map<String, String> environment) {
    if (environment.containsKey("TRIMARAN_PEER_TLS_CERT")) {
      return;
    }
    options.copy(Setting.PEER_TLS_CERT, "CERTIFICATE_FILE");
    options.copy(Setting.PEER_TLS_KEY, "CERTIFICATE_PRIVATE_KEY_FILE");
    if (!environment.containsKey("TRIMARAN_PEER_TLS_CA")) {
      Value roots =
          options
              .take("TRUSTED_ROOT_CERTIFICATES_PATH")
              .orElseThrow(() ->
                  new ConfigException(
                      "the nodes of a secure cluster must verify each other; set"
                          + " KURRENTDB_TRUSTED_ROOT_CERTIFICATES_PATH to the directory with the"
                          + " certificate of their CA"));
      options.set(Setting.PEER_TLS_CA, new Value(onlyCertificateIn(roots), roots.origin()));
    }
    if (!environment.containsKey("TRIMARAN_PEER_TLS_NAMES")) {
      Value name =
          options.take("CERTIFICATE_RESERVED_NODE_COMMON_NAME").orElseGet(this::ownCommonName);
      options.set(Setting.PEER_TLS_NAMES, new Value("CN:" + name.text(), name.origin()));
    }
  }

  private static String onlyCertificateIn(Value directory) {
    try (Stream<Path> files = Files.list(Path.of(directory.text()))) {
      List<String> certificates =
          files.map(Path::toString).filter(CERTIFICATE_FILE.asMatchPredicate()).toList();
      if (certificates.size() == 1) {
        return certificates.getFirst();
      }
      throw new ConfigException(
          ("%s is %s, which contains %s certificate files instead of one; set TRIMARAN_PEER_TLS_CA"
                  + " to the file with the CAs that sign the certificates of nodes")
              .formatted(directory.sourceName(), directory.text(), certificates.size()));
    } catch (IOException e) {
      throw new ConfigException(
          "%s is %s, which is not a readable directory"
              .formatted(directory.sourceName(), directory.text()));
    }
  }

  private Value ownCommonName() {
    Value file = options.take("CERTIFICATE_FILE").orElseThrow();
    String reason = "the certificate has no common name";
    try {
      X509Certificate own = PemFile.certificates(Path.of(file.text())).getFirst();
      Optional<String> name = CertificateNames.commonName(own);
      if (name.isPresent()) {
        return new Value(name.get(), file.origin());
      }
    } catch (IOException e) {
      reason = String.valueOf(e.getMessage());
    }
    throw new ConfigException(
        ("%s is %s, from which the common name of nodes cannot be read: %s; correct the file, or"
                + " set TRIMARAN_PEER_TLS_NAMES")
            .formatted(file.sourceName(), file.text(), reason));
  }

  private void configureSecurity() {
    if (options.isOn(false, "INSECURE")) {
      options.set(Setting.SECURITY_INSECURE_BIND, "true");
      return;
    }
    if (options.take("CERTIFICATE_FILE").isEmpty()) {
      throw new ConfigException(
          "set KURRENTDB_CERTIFICATE_FILE and KURRENTDB_CERTIFICATE_PRIVATE_KEY_FILE, or set"
              + " KURRENTDB_INSECURE=true if the network is trusted");
    }
    options.copy(Setting.EVENTS_TLS_CERT, "CERTIFICATE_FILE");
    options.copy(Setting.EVENTS_TLS_KEY, "CERTIFICATE_PRIVATE_KEY_FILE");
    options.copy(Setting.EVENTS_ADMIN_PASSWORD, "DEFAULT_ADMIN_PASSWORD");
    options.copy(Setting.EVENTS_OPS_PASSWORD, "DEFAULT_OPS_PASSWORD");
  }

  private void configureAddresses(String hostName) {
    String port = options.text("2113", "NODE_PORT", "HTTP_PORT");
    String bound = options.text("0.0.0.0", "NODE_IP", "EXT_IP");
    options.set(Setting.EVENTS_LISTEN, Address.format(bound, port));
    String ownHost = options.text(reachable(bound, hostName), "NODE_HOST_ADVERTISE_AS");
    options.set(
        Setting.EVENTS_ADVERTISE,
        Address.format(
            options.text(ownHost, "ADVERTISE_HOST_TO_CLIENT_AS"),
            options.text(
                port, "ADVERTISE_NODE_PORT_TO_CLIENT_AS", "ADVERTISE_HTTP_PORT_TO_CLIENT_AS")));
    String peerPort = options.text("1112", "REPLICATION_PORT", "INT_TCP_PORT");
    String size = options.text("1", "CLUSTER_SIZE");
    if (size.equals("1")) {
      options.set(Setting.PEER_LISTEN, Address.format("127.0.0.1", peerPort));
      return;
    }
    String peerBound = options.text("0.0.0.0", "REPLICATION_IP", "INT_IP");
    options.set(Setting.PEER_LISTEN, Address.format(peerBound, peerPort));
    String self =
        options.text(
            reachable(peerBound, ownHost),
            "REPLICATION_HOST_ADVERTISE_AS",
            "INT_HOST_ADVERTISE_AS");
    options.set(Setting.NAME, self);
    options.set(
        Setting.CLUSTER_INITIAL,
        hosts(self, size).stream()
            .map(host -> host + "=" + Address.format(host, peerPort))
            .collect(Collectors.joining(",")));
  }

  private static String reachable(String bound, String fallback) {
    return new HostPort(bound, 0).isWildcard() ? fallback : bound;
  }

  /**
   * Returns the hosts of the founding members. Raft needs all of them at the first start, so {@code
   * KURRENTDB_GOSSIP_SEED} must list every other node.
   */
  private SortedSet<String> hosts(String self, String size) {
    SortedSet<String> hosts = new TreeSet<>(List.of(self));
    for (String seed : options.text("", "GOSSIP_SEED").split(",", -1)) {
      if (!seed.isBlank()) {
        hosts.add(HostPort.parse("KURRENTDB_GOSSIP_SEED", seed).host());
      }
    }
    if (!size.equals(Integer.toString(hosts.size()))) {
      throw new ConfigException(
          "KURRENTDB_CLUSTER_SIZE is %s, but this node and its gossip seeds are the hosts %s;"
                  .formatted(size, hosts)
              + " list all other nodes as seeds, and set KURRENTDB_REPLICATION_HOST_ADVERTISE_AS to"
              + " this node's host");
    }
    return hosts;
  }
}
