package dev.trimaran.cli.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.file.DurableFiles;
import dev.trimaran.cli.cluster.Layout.Member;
import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.config.Service;
import dev.trimaran.client.kv.EndpointStatus;
import dev.trimaran.raft.client.KvClientConfig;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Looks up the addresses and state of the local cluster in a directory. */
public final class LocalCluster {

  /** The cluster directory that is used when {@code --dir} is not given. */
  public static final Path DEFAULT_DIRECTORY = Path.of("./.trimaran");

  private LocalCluster() {}

  /**
   * Returns the {@code host:port} of the key-value store on each node, or an empty list if the
   * directory contains no cluster.
   */
  public static List<String> endpoints(Path directory) {
    return new ClusterDirectory(directory)
        .layout()
        .map(layout -> layout.raftMembers().stream().map(Member::client).toList())
        .orElse(List.of());
  }

  /**
   * Returns the {@code host:port} of the cache on each node, or an empty list if there is no
   * cluster with a cache.
   */
  public static List<String> cacheEndpoints(Path directory) {
    return new ClusterDirectory(directory)
        .layout().stream()
            .flatMap(layout -> layout.members().stream())
            .map(Member::cache)
            .filter(address -> !address.isEmpty())
            .toList();
  }

  /**
   * Returns the {@code host:port} of the event store on each node, or an empty list if there is no
   * cluster with an event store.
   */
  public static List<String> eventsEndpoints(Path directory) {
    return new ClusterDirectory(directory)
        .layout()
        .map(layout -> layout.raftMembers().stream().map(Member::events).toList())
        .filter(addresses -> !addresses.contains(""))
        .orElse(List.of());
  }

  /** Returns the URL of the first node's dashboard. */
  public static String dashboard(Path directory) {
    ClusterDirectory cluster = new ClusterDirectory(directory);
    Layout layout = cluster.requireMembers();
    return (cluster.credentials().isPresent() ? "https://" : "http://")
        + layout.dashboard(layout.raftMembers().getFirst());
  }

  /** Returns a supplier of the names of the nodes that are running at the time of each call. */
  public static Supplier<Set<String>> running(Path directory) {
    ClusterDirectory cluster = new ClusterDirectory(directory);
    List<Member> members = cluster.requireLayout().members();
    return () ->
        members.stream()
            .filter(member -> cluster.process(member).state() == NodeProcess.State.RUNNING)
            .map(Member::name)
            .collect(Collectors.toSet());
  }

  /**
   * Returns the node that reports itself as leader of the key-value store. If several nodes claim
   * to be the leader, returns the node with the highest term.
   */
  public static Optional<String> leader(Path directory) {
    return leader(directory, Duration.ofMillis(500));
  }

  static Optional<String> leader(Path directory, Duration timeout) {
    ClusterDirectory cluster = new ClusterDirectory(directory);
    List<Member> raftMembers = cluster.requireMembers().raftMembers();
    Credentials credentials = cluster.credentials(Service.KV);
    KvClientConfig all = KvClientConfig.of(raftMembers.stream().map(Member::client).toList());
    Map<String, EndpointStatus> statuses =
        EndpointStatus.ofEach(all.withTimeout(timeout), credentials);
    TreeMap<Long, String> leaders = new TreeMap<>();
    for (Member member : raftMembers) {
      EndpointStatus status = Objects.requireNonNull(statuses.get(member.client()));
      StoreLeader.term(member, status, credentials, timeout)
          .ifPresent(term -> leaders.put(term, member.name()));
    }
    return Optional.ofNullable(leaders.lastEntry()).map(Map.Entry::getValue);
  }

  /** Replaces a file that the dashboard reads, so that it never sees a partly written file. */
  public static void writeReport(Path file, String json) throws IOException {
    // A late report must not recreate the directory of a destroyed cluster.
    if (Files.isDirectory(file.resolveSibling("."))) {
      DurableFiles.replace(file, out -> out.write(json.getBytes(UTF_8)));
    }
  }

  /** Kills all processes of a cluster and deletes its directory. */
  public static void destroy(Path directory) throws IOException {
    ClusterDirectory cluster = new ClusterDirectory(directory);
    try (FileChannel _ = cluster.lockFaults()) {
      List<Member> members = cluster.layout().map(Layout::members).orElse(List.of());
      cluster.deleteLayout(); // A fault command waiting for the lock then finds no cluster.
      for (Member member : members) {
        ProcessFaults.stopTimer(cluster.timer(member));
        cluster.process(member).running().ifPresent(ProcessHandle::destroyForcibly);
      }
      while (members.stream().anyMatch(member -> cluster.process(member).running().isPresent())) {
        LockSupport.parkNanos(5_000_000);
      }
    }
    ClusterDirectory.clear(directory);
  }

  /** Returns the TLS settings and the login for one system of the cluster in a directory. */
  public static Credentials credentials(Path directory, Service service) {
    return new ClusterDirectory(directory).credentials(service);
  }

  /** Like {@link #endpoints}, but throws an error if the directory contains no cluster. */
  public static List<String> existingEndpoints(Path directory) {
    return new ClusterDirectory(directory)
        .requireMembers().raftMembers().stream().map(Member::client).toList();
  }
}
