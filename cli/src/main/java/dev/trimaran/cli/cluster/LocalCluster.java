package dev.trimaran.cli.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.file.DurableFiles;
import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.config.Service;
import dev.trimaran.client.kv.EndpointStatus;
import dev.trimaran.client.local.ClusterDirectory;
import dev.trimaran.client.local.Layout;
import dev.trimaran.client.local.Layout.Member;
import dev.trimaran.client.local.NodeProcess;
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

  private LocalCluster() {}

  /** Returns a supplier of the names of the nodes that are running at the time of each call. */
  public static Supplier<Set<String>> running(Path directory) {
    WritableDirectory cluster = new WritableDirectory(directory);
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
    WritableDirectory cluster = new WritableDirectory(directory);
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
    WritableDirectory cluster = new WritableDirectory(directory);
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
    WritableDirectory.clear(directory);
  }

  public static List<String> cacheEndpoints(Path directory) {
    return new ClusterDirectory(directory).endpoints(Service.CACHE);
  }
}
