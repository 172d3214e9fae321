package dev.trimaran.client.local;

import dev.trimaran.base.file.TextInput;
import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.config.Service;
import dev.trimaran.client.failure.Phrase;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.local.Layout.Member;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;

/**
 * The directory that holds the configuration and data of a local cluster. In the list below, D is
 * this directory, and n1 and n4 are the subdirectories of two nodes.
 *
 * <pre>
 *   D/cluster.properties   the layout: number of nodes, address and TCP ports
 *   D/cache-secret         secret that authenticates cache nodes; readable only by its owner
 *   D/certs/               CAs and certificates of a secure cluster, as trimaran cert writes them
 *   D/passwords/           passwords of a secure cluster, one in each file
 *   D/logins-set           exists once no default password of a secure cluster works
 *   D/unfinished-restore   path of the backup being restored; deleted when the restore completes
 *   D/server-flags         saved flags after --, one word per line
 *   D/chaos                exists if fault injection is enabled
 *   D/n1/server-flags      the node's saved flags, if they differ from those of the cluster
 *   D/n1/timer             pid and start time of the process that ends a kill or pause fault
 *   D/n1/process           pid and start time of the node; exists while the node should run
 *   D/n1/server.log        the node's output
 *   D/n1/data/             the node's data directory
 *   D/n1/removed           exists if trimaran member or up has removed the node from the cluster
 *   D/n4/leaving           exists if the node is leaving the cache cluster
 * </pre>
 */
public class ClusterDirectory {

  /** The directory that is used unless another one is specified. */
  public static final Path DEFAULT_PATH = Path.of("./.trimaran");

  /** Format version of cluster.properties. A file without a version is read as this version. */
  private static final int FORMAT_VERSION = 1;

  /**
   * Format version of cluster.properties if the cache is clustered (a ring). Older releases reject
   * this version. If they accepted the file, they would start node 1 with a standalone cache.
   */
  private static final int RING_FORMAT_VERSION = 2;

  /**
   * Format version of cluster.properties once the members differ from the founding nodes. Older
   * releases reject this version, because they would start the founding nodes.
   */
  private static final int MEMBERS_FORMAT_VERSION = 3;

  /**
   * Format version of cluster.properties if the cluster is secure. Older releases reject this
   * version, because they would start the nodes without TLS and logins.
   */
  private static final int SECURE_FORMAT_VERSION = 3;

  private static final String FORMAT = "format";
  private static final String NODES = "nodes";
  private static final String MEMBERS = "members";
  private static final String HOST = "host";
  private static final String PORT_BASE = "port-base";
  private static final String CACHE_PORT = "cache-port";
  private static final String VNODES = "cache-vnodes";
  private static final String CLUSTER_PORT = "cache-cluster-port";
  private static final String ADDED = "cache-added";
  private static final String EVENTS_PORT = "events-port";
  private static final String EVENTS_AUTHORITY = "events-tls-ca";
  private static final String SECURE = "secure";

  private final Path path;

  public ClusterDirectory(Path path) {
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
    boolean plain = text.matches("[\\p{L}\\p{N}/._+,:@%-]+");
    return plain ? text : "'" + text.replace("'", "'\\''") + "'";
  }

  protected Path layoutFile() {
    return path.resolve("cluster.properties");
  }

  protected Path removedMark(Member member) {
    return home(member).resolve("removed");
  }

  protected Path leavingMark(Member member) {
    return home(member).resolve("leaving");
  }

  public Path home(Member member) {
    return path.resolve(member.name());
  }

  public Path data(Member member) {
    return home(member).resolve("data");
  }

  public NodeProcess process(Member member) {
    return new NodeProcess(home(member).resolve("process"));
  }

  /**
   * Returns the {@code host:port} of a system on each node, or an empty list if the directory
   * contains no cluster with that system.
   */
  public List<String> endpoints(Service service) {
    return layout().map(layout -> layout.endpoints(service)).orElse(List.of());
  }

  /** Returns the URL of the first node's dashboard. */
  public String dashboard() {
    Layout layout = requireMembers();
    return (credentials().isPresent() ? "https://" : "http://")
        + layout.dashboard(layout.raftMembers().getFirst());
  }

  public boolean isRunning(Member member) {
    return process(member).running().isPresent();
  }

  /** Returns whether any node of the cluster is running. */
  public boolean isRunning() {
    return requireLayout().members().stream().anyMatch(this::isRunning);
  }

  /** Returns the layout of the cluster, or empty if the directory contains no cluster. */
  public Optional<Layout> layout() {
    if (!Files.isRegularFile(layoutFile())) {
      return Optional.empty();
    }
    Properties properties = properties();
    Layout layout =
        new Layout(
            number(properties, NODES),
            properties.getProperty(HOST, "127.0.0.1"),
            number(properties, PORT_BASE),
            properties.containsKey(CACHE_PORT) ? number(properties, CACHE_PORT) : 0,
            properties.containsKey(EVENTS_PORT) ? number(properties, EVENTS_PORT) : 0);
    List<Integer> members =
        properties.containsKey(MEMBERS)
            ? nodeNumbers(properties, MEMBERS, 1)
            : new ArrayList<>(layout.raftNodes());
    members.removeIf(number -> isGone(layout.member(number)));
    Layout current = layout.withRaftNodes(members);
    return Optional.of(
        properties.containsKey(VNODES) ? current.with(ring(properties, current)) : current);
  }

  private Layout.Ring ring(Properties properties, Layout layout) {
    List<Integer> added = nodeNumbers(properties, ADDED, layout.nodes() + 1);
    added.removeIf(number -> hasLeft(layout.member(number)));
    return new Layout.Ring(number(properties, VNODES), number(properties, CLUSTER_PORT), added);
  }

  private List<Integer> nodeNumbers(Properties properties, String key, int min) {
    List<Integer> numbers = new ArrayList<>();
    for (String text : properties.getProperty(key, "").split(",", -1)) {
      int number = text.strip().matches("\\d{1,2}") ? Integer.parseInt(text.strip()) : 0;
      if (number >= min && number <= Layout.MAX_TOTAL_NODES) {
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

  /**
   * Returns whether a node has been removed from the Raft groups. A running node records its
   * removal in its data directory, no matter which client removed it. The CLI records the removal
   * of a node that was not running.
   */
  public boolean isRemoved(Member member) {
    return Files.exists(removedMark(member))
        || Files.exists(data(member).resolve("member").resolve("removed"));
  }

  /** Returns whether a node has been removed and has exited. Until then, down must stop it. */
  private boolean isGone(Member member) {
    return isRemoved(member) && process(member).running().isEmpty();
  }

  /**
   * Returns whether a node has finished leaving the cache cluster, which it signals by exiting on
   * its own. A node that {@code trimaran down} stopped during the data transfer has not finished,
   * and may still hold the only replica of some keys.
   */
  private boolean hasLeft(Member member) {
    return isLeaving(member) && process(member).state() == NodeProcess.State.DEAD;
  }

  public boolean isLeaving(Member member) {
    return Files.exists(leavingMark(member));
  }

  /** Returns whether {@code up --secure} has generated passwords in this directory. */
  private boolean hasPasswords() {
    return Files.exists(new LocalCredentials(path).file(LocalCredentials.Password.EVENTS_OPS));
  }

  private Properties properties() {
    Properties properties = new Properties();
    try {
      properties.load(new StringReader(TextInput.read(layoutFile())));
    } catch (IOException | IllegalArgumentException e) {
      throw badFile(layoutFile() + " cannot be read: " + e.getMessage());
    }
    properties.replaceAll((ignored, value) -> value.toString().strip());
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

  private int number(Properties properties, String key) {
    try {
      return Integer.parseInt(properties.getProperty(key, ""));
    } catch (NumberFormatException ignored) {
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

  /** Like {@link #requireLayout}, but also fails if no member of the cluster is local. */
  public Layout requireMembers() {
    Layout layout = requireLayout();
    if (layout.raftNodes().isEmpty()) {
      throw TrimaranException.wrongState(
              "NO_CLUSTER", "all nodes in " + path + " have been removed from their cluster", "")
          .withHint(Phrase.SELECT_REMAINING);
    }
    return layout;
  }

  /** Returns the layout, or throws an error that explains how to create a cluster. */
  public Layout requireLayout() {
    return layout()
        .orElseThrow(() ->
            TrimaranException.wrongState(
                    "NO_CLUSTER",
                    "there is no cluster in " + path,
                    "start one with: trimaran up "
                        + dirOption()
                        + "   (or "
                        + Phrase.OTHER_DIRECTORY
                        + ")")
                .mentioning(Phrase.OTHER_DIRECTORY));
  }

  /** Returns the contents of cluster.properties. */
  protected static String format(Layout layout, Optional<Path> events, boolean isSecure)
      throws IOException {
    Properties properties = new Properties();
    int format = layout.hasRing() ? RING_FORMAT_VERSION : FORMAT_VERSION;
    if (layout.hasChangedMembers()) {
      format = MEMBERS_FORMAT_VERSION;
      properties.setProperty(MEMBERS, joined(layout.raftNodes()));
    }
    if (isSecure) {
      format = SECURE_FORMAT_VERSION;
      properties.setProperty(SECURE, "true");
    }
    properties.setProperty(FORMAT, Integer.toString(format));
    properties.setProperty(NODES, Integer.toString(layout.nodes()));
    properties.setProperty(HOST, layout.host());
    properties.setProperty(PORT_BASE, Integer.toString(layout.portBase()));
    properties.setProperty(CACHE_PORT, Integer.toString(layout.cachePort()));
    properties.setProperty(EVENTS_PORT, Integer.toString(layout.eventsPort()));
    if (layout.hasRing()) {
      Layout.Ring ring = layout.ring();
      properties.setProperty(VNODES, Integer.toString(ring.vnodes()));
      properties.setProperty(CLUSTER_PORT, Integer.toString(ring.clusterPort()));
      properties.setProperty(ADDED, joined(ring.added()));
    }
    if (events.orElse(null) instanceof Path authority) {
      properties.setProperty(EVENTS_AUTHORITY, authority.toAbsolutePath().normalize().toString());
    }
    var text = new StringWriter();
    properties.store(text, "A local Trimaran cluster");
    return text.toString();
  }

  private static String joined(List<Integer> numbers) {
    return String.join(",", numbers.stream().map(String::valueOf).toList());
  }
}
