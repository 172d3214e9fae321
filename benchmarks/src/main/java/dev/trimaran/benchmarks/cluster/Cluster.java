package dev.trimaran.benchmarks.cluster;

import dev.trimaran.base.tls.Tls;
import dev.trimaran.chaos.process.cluster.ClusterLayout;
import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.chaos.process.cluster.Program;
import dev.trimaran.chaos.process.cluster.Role;
import dev.trimaran.chaos.process.cluster.ServerGroup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A running key-value cluster on free loopback ports. */
public final class Cluster implements AutoCloseable {

  private static final Duration START_TIMEOUT = Duration.ofSeconds(90);

  /** The wait for a restart is measured, so it polls often. */
  private static final Duration RESTART_POLL_INTERVAL = Duration.ofMillis(5);

  private final String name;
  private final ServerGroup group;
  private final ClusterLayout layout;
  private final @Nullable ClusterTls tls;
  private final List<Program> commands = new ArrayList<>();

  private Cluster(KvProgram program, ServerGroup group, int nodes, @Nullable ClusterTls tls) {
    this.name = program.name();
    this.group = group;
    this.layout = new ClusterLayout(group, nodes, Set.of(Role.KV));
    this.tls = tls;
    for (int number : layout.founders()) {
      commands.add(
          layout
              .etcdMember(
                  number, Program.of(name, program.command()), tls == null ? "http" : "https")
              .with(tls == null ? List.of() : tls.flags()));
    }
  }

  /** Starts the nodes and waits until each one responds and knows the leader. */
  public static Cluster start(KvProgram program, int nodes, boolean useTls)
      throws IOException, InterruptedException {
    ServerGroup group = ServerGroup.temporary("bench-" + program.name());
    try {
      var cluster =
          new Cluster(program, group, nodes, useTls ? ClusterTls.create(group.directory()) : null);
      for (int i = 0; i < nodes; i++) {
        cluster.launch(i);
      }
      for (int i = 0; i < nodes; i++) {
        cluster.awaitServing(i);
      }
      return cluster;
    } catch (IOException | InterruptedException | RuntimeException e) {
      group.close();
      throw e;
    }
  }

  private void launch(int node) {
    layout.server(node + 1).start(commands.get(node));
  }

  private void awaitServing(int node) throws InterruptedException {
    try (StatusClient status = new StatusClient(endpoint(node), clientTls())) {
      group.await(name + " has started", START_TIMEOUT, () -> status.leader() != 0);
    }
  }

  /** Returns the client address of a node as {@code 127.0.0.1:port}. */
  public String endpoint(int node) {
    return layout.address(node + 1, Port.CLIENT);
  }

  /** Returns the TLS configuration for clients, or null if the cluster uses clear text. */
  public @Nullable Tls clientTls() {
    return tls == null ? null : tls.client();
  }

  public List<String> endpoints() {
    return IntStream.range(0, commands.size()).mapToObj(this::endpoint).toList();
  }

  /** Returns the index of the leader. */
  public int leader() throws IOException {
    for (int i = 0; i < commands.size(); i++) {
      try (StatusClient status = new StatusClient(endpoint(i), clientTls())) {
        if (status.isLeader()) {
          return i;
        }
      }
    }
    throw new IOException(name + " has no leader");
  }

  public List<Long> pids() {
    return group.pids();
  }

  /**
   * Prevents the logs and data from being deleted when the cluster is closed, and returns their
   * directory.
   */
  public Path keepFiles() {
    return group.keepFiles();
  }

  /** Returns the size of a node's data directory in bytes. */
  public long diskBytes(int node) throws IOException {
    try (var files = Files.walk(layout.dataDirectory(node + 1))) {
      return files.filter(Files::isRegularFile).mapToLong(file -> file.toFile().length()).sum();
    }
  }

  /**
   * Stops a node with SIGTERM, restarts it, and waits until it serves a linearizable read.
   *
   * @return the nanoseconds from the start of the process to the response
   */
  public long restart(int node) throws InterruptedException {
    layout.server(node + 1).shutDown();
    long from = System.nanoTime();
    launch(node);
    try (StatusClient status = new StatusClient(endpoint(node), clientTls())) {
      group.await(
          name + " has restarted", START_TIMEOUT, RESTART_POLL_INTERVAL, status::servesReads);
    }
    return System.nanoTime() - from;
  }

  @Override
  public void close() {
    try (group) {
      group.shutDown();
    }
  }
}
