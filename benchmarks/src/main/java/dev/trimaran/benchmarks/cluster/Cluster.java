package dev.trimaran.benchmarks.cluster;

import dev.trimaran.base.tls.Tls;
import dev.trimaran.benchmarks.cluster.KvProgram.Member;
import dev.trimaran.benchmarks.process.ServerProcess;
import dev.trimaran.benchmarks.process.TempDirectory;
import dev.trimaran.chaos.process.cluster.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A running key-value cluster on free loopback ports. */
public final class Cluster implements AutoCloseable {

  private static final Duration START_TIMEOUT = Duration.ofSeconds(90);

  private final KvProgram program;
  private final TempDirectory scratch;
  private final List<Member> members;
  private final @Nullable ClusterTls tls;
  private final List<ServerProcess> processes = new ArrayList<>();

  private Cluster(
      KvProgram program, TempDirectory scratch, List<Member> members, @Nullable ClusterTls tls) {
    this.tls = tls;
    this.program = program;
    this.scratch = scratch;
    this.members = members;
  }

  /** Starts the nodes and waits until each one responds and knows the leader. */
  public static Cluster start(KvProgram program, int nodes, boolean useTls)
      throws IOException, InterruptedException {
    TempDirectory scratch = TempDirectory.create("trimaran-bench-" + program.name() + "-");
    Cluster cluster =
        new Cluster(
            program,
            scratch,
            members(nodes, useTls ? "https" : "http"),
            useTls ? ClusterTls.create(scratch.directory()) : null);
    try {
      for (int i = 0; i < nodes; i++) {
        cluster.processes.add(cluster.launch(i));
      }
      for (int i = 0; i < nodes; i++) {
        cluster.awaitServing(i);
      }
      return cluster;
    } catch (IOException | InterruptedException | RuntimeException e) {
      scratch.keep();
      cluster.close();
      throw e;
    }
  }

  private static List<Member> members(int nodes, String scheme) throws IOException {
    List<Integer> ports = FreePorts.pick(2 * nodes);
    List<Member> members = new ArrayList<>();
    for (int i = 0; i < nodes; i++) {
      members.add(new Member("n" + (i + 1), scheme, ports.get(2 * i), ports.get(2 * i + 1)));
    }
    return members;
  }

  private ServerProcess launch(int node) throws IOException {
    Member self = members.get(node);
    List<String> line =
        program.commandLine(self, members, scratch.directory().resolve(self.name()));
    if (tls != null) {
      line.addAll(tls.flags());
    }
    return ServerProcess.start(line, scratch.directory().resolve(self.name() + ".log"));
  }

  private void awaitServing(int node) throws IOException, InterruptedException {
    long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
    try (StatusClient status = new StatusClient(endpoint(node), clientTls())) {
      while (status.leader() == 0) {
        if (!processes.get(node).isAlive() || System.nanoTime() > deadline) {
          throw new IOException(program.name() + " did not start" + output(node));
        }
        TimeUnit.MILLISECONDS.sleep(50);
      }
    }
  }

  private String output(int node) throws IOException {
    scratch.keep();
    ServerProcess process = processes.get(node);
    return "; its output is in " + process.log() + process.tail();
  }

  /** Returns the client address of a node as {@code 127.0.0.1:port}. */
  public String endpoint(int node) {
    return members.get(node).endpoint();
  }

  /** Returns the TLS configuration for clients, or null if the cluster uses clear text. */
  public @Nullable Tls clientTls() {
    return tls == null ? null : tls.client();
  }

  public List<String> endpoints() {
    return members.stream().map(Member::endpoint).toList();
  }

  /** Returns the index of the leader. */
  public int leader() throws IOException {
    for (int i = 0; i < members.size(); i++) {
      try (StatusClient status = new StatusClient(endpoint(i), clientTls())) {
        if (status.isLeader()) {
          return i;
        }
      }
    }
    throw new IOException(program.name() + " has no leader");
  }

  public List<Long> pids() {
    return processes.stream().map(ServerProcess::pid).toList();
  }

  /**
   * Prevents the logs and data from being deleted when the cluster is closed, and returns their
   * directory.
   */
  public Path keepFiles() {
    return scratch.keep();
  }

  /** Returns the size of a node's data directory in bytes. */
  public long diskBytes(int node) throws IOException {
    try (var files = Files.walk(scratch.directory().resolve(members.get(node).name()))) {
      return files.filter(Files::isRegularFile).mapToLong(file -> file.toFile().length()).sum();
    }
  }

  /**
   * Stops a node with SIGTERM, restarts it, and waits until it serves a linearizable read.
   *
   * @return the nanoseconds from the start of the process to the response
   */
  public long restart(int node) throws IOException, InterruptedException {
    processes.get(node).stop();
    long from = System.nanoTime();
    processes.set(node, launch(node));
    try (StatusClient status = new StatusClient(endpoint(node), clientTls())) {
      while (!status.servesReads()) {
        if (!processes.get(node).isAlive() || System.nanoTime() - from > START_TIMEOUT.toNanos()) {
          throw new IOException(program.name() + " did not restart" + output(node));
        }
        TimeUnit.MILLISECONDS.sleep(5);
      }
    }
    return System.nanoTime() - from;
  }

  @Override
  public void close() throws IOException {
    processes.forEach(ServerProcess::requestStop);
    processes.forEach(ServerProcess::stop);
    scratch.close();
  }
}
