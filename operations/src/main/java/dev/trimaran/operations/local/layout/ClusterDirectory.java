package dev.trimaran.operations.local.layout;

import dev.trimaran.client.config.Service;
import dev.trimaran.client.local.ClusterFiles;
import dev.trimaran.operations.local.layout.Layout.Member;
import java.io.IOException;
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
public class ClusterDirectory extends ClusterFiles {

  /** The directory that is used unless another one is specified. */
  public static final Path DEFAULT_PATH = Path.of("./.trimaran");

  public ClusterDirectory(Path path) {
    super(path);
  }

  protected Path removedMark(Member member) {
    return home(member).resolve("removed");
  }

  protected Path leavingMark(Member member) {
    return home(member).resolve("leaving");
  }

  public Path home(Member member) {
    return path().resolve(member.name());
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
            host(properties),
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
        properties.containsKey(SHARDS) ? current.with(ring(properties, current)) : current);
  }

  private Layout.Ring ring(Properties properties, Layout layout) {
    List<Integer> added = nodeNumbers(properties, ADDED, layout.nodes() + 1);
    added.removeIf(number -> hasLeft(layout.member(number)));
    return new Layout.Ring(number(properties, SHARDS), number(properties, CLUSTER_PORT), added);
  }

  /**
   * Returns whether a node has been removed from the Raft groups. A running node records its
   * removal in its data directory, no matter which client removed it. The CLI records the removal
   * of a node that was not running.
   */
  public boolean isRemoved(Member member) {
    return isRemoved(member.number());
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

  /** Like {@link #requireLayout}, but also fails if no member of the cluster is local. */
  public Layout requireMembers() {
    Layout layout = requireLayout();
    if (layout.raftNodes().isEmpty()) {
      throw noMembers();
    }
    return layout;
  }

  /** Returns the layout, or throws an error that explains how to create a cluster. */
  public Layout requireLayout() {
    return layout().orElseThrow(this::noCluster);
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
      properties.setProperty(SHARDS, Integer.toString(ring.shards()));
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
