package dev.trimaran.cli.cluster;

import dev.trimaran.cli.cluster.Layout.Member;
import dev.trimaran.cli.etcd.EndpointStatus;
import dev.trimaran.cli.transport.Transport;
import dev.trimaran.raft.client.KvClientConfig;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Where the nodes of the cluster in a directory serve clients. */
public final class LocalCluster {

  /** Where {@code up} puts a cluster when it is not told. */
  public static final Path DEFAULT_DIRECTORY = Path.of("./.trimaran");

  private LocalCluster() {}

  /**
   * {@code host:port} of each key-value store; empty when no cluster lives in {@code directory}.
   */
  public static List<String> endpoints(Path directory) {
    return new ClusterDirectory(directory)
        .layout()
        .map(layout -> layout.founders().stream().map(Member::client).toList())
        .orElse(List.of());
  }

  /** {@code host:port} of each cache; empty when no cluster with one lives in {@code directory}. */
  public static List<String> cacheEndpoints(Path directory) {
    return new ClusterDirectory(directory)
        .layout().stream()
            .flatMap(layout -> layout.members().stream())
            .map(Member::cache)
            .filter(address -> !address.isEmpty())
            .toList();
  }

  /** {@code host:port} of the event store on each node; empty where no cluster serves one. */
  public static List<String> eventsEndpoints(Path directory) {
    return new ClusterDirectory(directory)
        .layout()
        .map(layout -> layout.founders().stream().map(Member::events).toList())
        .filter(addresses -> !addresses.getFirst().isEmpty())
        .orElse(List.of());
  }

  /** The URL of node 1's dashboard. */
  public static String dashboard(Path directory) {
    Layout layout = new ClusterDirectory(directory).existing();
    return "http://" + layout.dashboard(layout.member(1));
  }

  /** Tells, each time it is asked, the names of the nodes whose processes run. */
  public static Supplier<Set<String>> running(Path directory) {
    ClusterDirectory cluster = new ClusterDirectory(directory);
    List<Member> members = cluster.existing().members();
    return () ->
        members.stream()
            .filter(member -> cluster.process(member).state() == NodeProcess.State.RUNNING)
            .map(Member::name)
            .collect(Collectors.toSet());
  }

  /** The node that says that it leads the key-value store; of several, that of the latest term. */
  public static Optional<String> leader(Path directory) {
    return leader(directory, Duration.ofMillis(500));
  }

  static Optional<String> leader(Path directory, Duration timeout) {
    List<Member> founders = new ClusterDirectory(directory).existing().founders();
    KvClientConfig all = KvClientConfig.of(founders.stream().map(Member::client).toList());
    Map<String, EndpointStatus> statuses = EndpointStatus.ofEach(all.withTimeout(timeout));
    TreeMap<Long, String> leaders = new TreeMap<>();
    for (Member member : founders) {
      if (statuses.get(member.client()) instanceof EndpointStatus.Answer own && own.isLeader()) {
        leaders.put(own.status().number("raftTerm"), member.name());
      }
    }
    return Optional.ofNullable(leaders.lastEntry()).map(Map.Entry::getValue);
  }

  /** Kills all processes of a cluster, and deletes its directory with all in it. */
  public static void destroy(Path directory) throws IOException {
    ClusterDirectory cluster = new ClusterDirectory(directory);
    try (FileChannel _ = cluster.lockFaults()) {
      List<Member> members = cluster.layout().map(Layout::members).orElse(List.of());
      cluster.forgetLayout(); // A fault that waits for the lock then finds no cluster.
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

  /** How the event stores of the cluster are spoken to. */
  public static Transport eventsTransport(Path directory) {
    return new ClusterDirectory(directory).eventsTransport();
  }

  /** As {@link #endpoints}, or the error that says how to get a cluster. */
  public static List<String> existingEndpoints(Path directory) {
    return new ClusterDirectory(directory)
        .existing().founders().stream().map(Member::client).toList();
  }
}
