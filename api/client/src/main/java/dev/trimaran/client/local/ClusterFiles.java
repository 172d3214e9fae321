package dev.trimaran.client.local;

import dev.trimaran.base.codec.Address;
import dev.trimaran.base.file.TextInput;
import dev.trimaran.base.hosting.Launcher;
import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.config.Service;
import dev.trimaran.client.failure.Failures;
import dev.trimaran.client.failure.Phrase;
import dev.trimaran.client.failure.TrimaranException;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** Reads the addresses and credentials from the directory of a local cluster. */
public class ClusterFiles {
  /** The difference between the ports of consecutive nodes. */
  public static final int PORT_STRIDE = 10;

  /** The highest number of a node. */
  public static final int MAX_TOTAL_NODES = 16;

  /** Format version of cluster.properties. A file without a version is read as this version. */
  protected static final int FORMAT_VERSION = 1;

  /**
   * Format version of cluster.properties if the cache is clustered (a ring). Older releases reject
   * this version. If they accepted the file, they would start node 1 with a standalone cache.
   */
  protected static final int RING_FORMAT_VERSION = 2;

  /**
   * Format version of cluster.properties once the members differ from the founding nodes. Older
   * releases reject this version, because they would start the founding nodes.
   */
  protected static final int MEMBERS_FORMAT_VERSION = 3;

  /**
   * Format version of cluster.properties if the cluster is secure. Older releases reject this
   * version, because they would start the nodes without TLS and logins.
   */
  protected static final int SECURE_FORMAT_VERSION = 3;

  protected static final String FORMAT = "format";
  protected static final String NODES = "nodes";
  protected static final String MEMBERS = "members";
  protected static final String HOST = "host";
  protected static final String PORT_BASE = "port-base";
  protected static final String CACHE_PORT = "cache-port";
  protected static final String SHARDS = "cache-vnodes";
  protected static final String CLUSTER_PORT = "cache-cluster-port";
  protected static final String ADDED = "cache-added";
  protected static final String EVENTS_PORT = "events-port";
  protected static final String EVENTS_AUTHORITY = "events-tls-ca";
  protected static final String SECURE = "secure";

  private final Path path;

  public ClusterFiles(Path path) {
    this.path = path;
  }

  public Path path() {
    return path;
  }

  /** Returns the {@code --dir} option for this directory, quoted for a shell. */
  public String dirOption() {
    return "--dir " + shellQuote(path.toString());
  }

  /** Quotes the text for a shell if necessary. */
  public static String shellQuote(String text) {
    return Launcher.quote(text);
  }

  protected Path layoutFile() {
    return path.resolve("cluster.properties");
  }

  protected List<Integer> nodeNumbers(Properties properties, String key, int min) {
    List<Integer> numbers = new ArrayList<>();
    for (String text : properties.getProperty(key, "").split(",", -1)) {
      int number = text.strip().matches("\\d{1,2}") ? Integer.parseInt(text.strip()) : 0;
      if (number >= min && number <= MAX_TOTAL_NODES) {
        numbers.add(number);
      } else if (!text.isBlank()) {
        throw badFile(
            layoutFile()
                + " has '"
                + text
                + "' in "
                + key
                + ", which is not the number of an added node");
      }
    }
    return numbers;
  }

  /** Returns whether {@code up --secure} has generated passwords in this directory. */
  private boolean hasPasswords() {
    return Files.exists(new LocalCredentials(path).file(LocalCredentials.Password.EVENTS_OPS));
  }

  protected Properties properties() {
    Properties properties = new Properties();
    try {
      properties.load(new StringReader(TextInput.read(layoutFile())));
    } catch (IOException | IllegalArgumentException e) {
      throw badFile(layoutFile() + " cannot be read: " + e.getMessage());
    }
    properties.replaceAll((_, value) -> value.toString().strip());
    int format = properties.containsKey(FORMAT) ? number(properties, FORMAT) : FORMAT_VERSION;
    if (format > MEMBERS_FORMAT_VERSION) {
      throw TrimaranException.failed(
          "NEWER_CLUSTER",
          layoutFile()
              + " has format "
              + format
              + ", but this release reads formats up to "
              + MEMBERS_FORMAT_VERSION
              + ": the cluster was created by a newer release",
          "use that release or a later one; do not edit the file");
    }
    return properties;
  }

  /**
   * Returns how clients connect to the event store of a cluster that is not secure: with TLS if the
   * nodes were started with {@code --events-tls-cert}, and in plaintext otherwise.
   */
  public Optional<Path> eventsAuthority() {
    String file =
        Files.isRegularFile(layoutFile()) ? properties().getProperty(EVENTS_AUTHORITY, "") : "";
    return file.isEmpty() ? Optional.empty() : Optional.of(Path.of(file));
  }

  /** Returns the cluster's credentials, or empty if it was created without {@code --secure}. */
  public Optional<LocalCredentials> credentials() {
    return Files.isRegularFile(layoutFile()) && properties().containsKey(SECURE)
        ? Optional.of(new LocalCredentials(path))
        : Optional.empty();
  }

  /** Returns the TLS settings and the login with which the CLI connects to a system. */
  public Credentials credentials(Service service) {
    return credentials()
        .map(files -> files.credentials(service))
        .orElseGet(() ->
            service == Service.EVENTS
                ? eventsAuthority().map(Credentials.NONE::withTrusted).orElse(Credentials.NONE)
                : Credentials.NONE);
  }

  protected int number(Properties properties, String key) {
    try {
      return Integer.parseInt(properties.getProperty(key, ""));
    } catch (NumberFormatException _) {
      throw badFile(layoutFile() + " has no number for " + key);
    }
  }

  private TrimaranException badFile(String message) {
    return TrimaranException.failed(
        "BAD_CLUSTER_FILE",
        message,
        "correct the file; by default, trimaran up writes nodes=3, host=127.0.0.1, port-base=2379,"
            + " cache-port=6379, cache-vnodes=1, cache-cluster-port=7001 and events-port=2113"
            + (hasPasswords()
                ? "; this cluster is secure, so it also needs secure=true and format=3"
                : ""));
  }

  /**
   * Returns a system's address on each node that runs it, and fails if no member is in the
   * directory.
   */
  public List<String> addresses(Service service) {
    if (!Files.isRegularFile(layoutFile())) {
      throw noCluster();
    }
    Properties file = properties();
    int founders = number(file, NODES);
    if (founders < 1 || founders > MAX_TOTAL_NODES) {
      throw badFile(layoutFile() + " has an invalid number of nodes");
    }
    var nodes =
        new TreeSet<>(
            file.containsKey(MEMBERS)
                ? nodeNumbers(file, MEMBERS, 1)
                : IntStream.rangeClosed(1, founders).boxed().toList());
    nodes.removeIf(this::isRemoved);
    if (nodes.isEmpty()) {
      throw noMembers();
    }
    if (service == Service.CACHE && file.containsKey(SHARDS)) {
      nodes.addAll(nodeNumbers(file, ADDED, founders + 1));
    } else if (service == Service.CACHE) {
      nodes.retainAll(List.of(1));
    }
    String key =
        switch (service) {
          case KV -> PORT_BASE;
          case CACHE -> CACHE_PORT;
          case EVENTS -> EVENTS_PORT;
        };
    int port = service == Service.KV || file.containsKey(key) ? number(file, key) : 0;
    String host = host(file);
    List<String> addresses =
        nodes.stream().map(node -> Address.format(host, port + PORT_STRIDE * (node - 1))).toList();
    return port == 0 ? List.of() : addresses;
  }

  protected static String host(Properties properties) {
    return properties.getProperty(HOST, "127.0.0.1");
  }

  protected boolean isRemoved(int node) {
    Path home = path.resolve("n" + node);
    return Files.exists(home.resolve("removed"))
        || Files.exists(home.resolve("data/member/removed"));
  }

  protected TrimaranException noMembers() {
    return TrimaranException.wrongState(
            "NO_CLUSTER", "all nodes in " + path + " have been removed from their cluster", "")
        .withHint(Phrase.SELECT_REMAINING);
  }

  protected TrimaranException noCluster() {
    return Failures.mentioning(
        TrimaranException.wrongState(
            "NO_CLUSTER",
            "there is no cluster in " + path,
            "start one with: trimaran up "
                + dirOption()
                + "   (or "
                + Phrase.OTHER_DIRECTORY
                + ")"),
        Phrase.OTHER_DIRECTORY);
  }
}
