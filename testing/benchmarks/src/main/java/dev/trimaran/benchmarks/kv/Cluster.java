package dev.trimaran.benchmarks.kv;

import dev.trimaran.base.tls.Tls;
import dev.trimaran.benchmarks.machine.DataFiles;
import dev.trimaran.benchmarks.machine.Memory;
import dev.trimaran.chaos.process.cluster.ClusterLayout;
import dev.trimaran.chaos.process.cluster.Connector;
import dev.trimaran.chaos.process.cluster.NodeProbe;
import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.chaos.process.cluster.Program;
import dev.trimaran.chaos.process.cluster.Role;
import dev.trimaran.chaos.process.cluster.ServerGroup;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A running key-value cluster on free loopback ports. Nodes are numbered from 0. */
final class Cluster {

  private static final Duration START_TIMEOUT = Duration.ofSeconds(90);

  /** The wait for a restart is measured, so it polls often. */
  private static final Duration RESTART_POLL_INTERVAL = Duration.ofMillis(20);

  private final ServerGroup group;
  private final ClusterLayout layout;
  private final @Nullable ClusterTls tls;
  private final List<Program> commands = new ArrayList<>();
  private int leader;

  private Cluster(Program program, ServerGroup group, int nodes, @Nullable ClusterTls tls) {
    this.group = group;
    this.layout = new ClusterLayout(group, nodes, Set.of(Role.KV));
    this.tls = tls;
    for (int number : layout.founders()) {
      commands.add(
          layout
              .etcdMember(number, program, tls == null ? "http" : "https")
              .with(tls == null ? List.of() : tls.flags()));
    }
  }

  /** Starts the nodes and waits until each one responds and knows the leader. */
  static Cluster start(Program program, ServerGroup group, int nodes, boolean usesTls)
      throws IOException, InterruptedException {
    var cluster =
        new Cluster(program, group, nodes, usesTls ? ClusterTls.create(group.directory()) : null);
    for (int i = 0; i < nodes; i++) {
      cluster.launch(i);
    }
    for (int i = 0; i < nodes; i++) {
      try (var probe = cluster.probe(i)) {
        group.await(
            "the cluster has started",
            START_TIMEOUT,
            () -> probe.status().filter(status -> status.getLeader() != 0).isPresent());
      }
    }
    return cluster;
  }

  private NodeProbe probe(int node) {
    return new NodeProbe(Connector.grpc(endpoint(node), clientTls()));
  }

  private void launch(int node) {
    layout.server(node + 1).start(commands.get(node));
  }

  /** Returns the client address of a node as {@code 127.0.0.1:port}. */
  String endpoint(int node) {
    return layout.address(node + 1, Port.CLIENT);
  }

  /** Returns the TLS configuration for clients, or null if the cluster uses clear text. */
  @Nullable Tls clientTls() {
    return tls == null ? null : tls.client();
  }

  List<String> endpoints() {
    return IntStream.range(0, commands.size()).mapToObj(this::endpoint).toList();
  }

  /** Waits until a node is the leader, and returns its number. */
  int leader() throws InterruptedException {
    group.await(
        "the cluster has a leader",
        START_TIMEOUT,
        () -> {
          try (var probe = probe(leader)) {
            boolean isLeader =
                probe
                    .status()
                    .filter(status -> status.getLeader() == status.getHeader().getMemberId())
                    .isPresent();
            leader = isLeader ? leader : (leader + 1) % commands.size();
            return isLeader;
          }
        });
    return leader;
  }

  /** Returns the leader's current revision. */
  long revision() throws IOException, InterruptedException {
    try (var probe = probe(leader())) {
      return probe
          .status()
          .orElseThrow(() -> new IOException("the leader did not report its revision"))
          .getHeader()
          .getRevision();
    }
  }

  long residentBytes(int node) throws IOException {
    return Memory.resident(layout.server(node + 1).pid());
  }

  /** Returns the size of a node's data directory in bytes. */
  long diskBytes(int node) {
    return DataFiles.find(dataDirectory(node), "").stream().mapToLong(File::length).sum();
  }

  Path dataDirectory(int node) {
    return layout.dataDirectory(node + 1);
  }

  /**
   * Stops a node with SIGTERM, restarts it, and waits until it serves a linearizable read.
   *
   * @return the nanoseconds from the start of the process to the response
   */
  long restart(int node) throws InterruptedException {
    layout.server(node + 1).shutDown();
    long from = System.nanoTime();
    launch(node);
    try (var probe = probe(node)) {
      group.await(
          "the node has restarted", START_TIMEOUT, RESTART_POLL_INTERVAL, probe::servesReads);
    }
    return System.nanoTime() - from;
  }
}
