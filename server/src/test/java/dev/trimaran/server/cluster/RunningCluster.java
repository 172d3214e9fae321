package dev.trimaran.server.cluster;

import dev.trimaran.chaos.process.cluster.ClusterLayout;
import dev.trimaran.chaos.process.cluster.Connector;
import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.chaos.process.cluster.Program;
import dev.trimaran.chaos.process.cluster.Role;
import dev.trimaran.chaos.process.cluster.ServerGroup;
import dev.trimaran.chaos.process.cluster.ServerProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** A running cluster of a program that accepts etcd's flags. The nodes are indexed from 0. */
public final class RunningCluster implements AutoCloseable {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final Program program;
  private final ServerGroup group;
  private final ClusterLayout layout;
  private int size;

  private RunningCluster(Program program, int nodes) throws IOException {
    this.program = program;
    this.group = ServerGroup.temporary("test-" + program.name());
    this.layout = new ClusterLayout(group, nodes, Set.of(Role.KV));
    this.size = nodes;
  }

  /** Starts the nodes and waits until each reports itself healthy. */
  public static RunningCluster start(Program program, int nodes, String... flags)
      throws IOException {
    var cluster = new RunningCluster(program, nodes);
    try {
      cluster.layout.founders().forEach(number -> cluster.launch(number, flags));
      for (int number : cluster.layout.founders()) {
        cluster.awaitHealth(number);
      }
      return cluster;
    } catch (IOException | RuntimeException e) {
      cluster.close();
      throw e;
    }
  }

  private void launch(int number, String... flags) {
    layout.server(number).start(layout.etcdMember(number, program, "http").with(flags));
  }

  /** Picks the ports of another node, and returns its peer URL. */
  public String reserveNode() {
    return "http://" + layout.address(++size, Port.PEER);
  }

  /** Starts the reserved node with the flags that {@code etcdctl member add} prints. */
  public void joinReservedNode() throws IOException {
    launch(size);
    awaitHealth(size);
  }

  private void awaitHealth(int number) throws IOException {
    String endpoint = layout.address(number, Port.CLIENT);
    await(
        program.name() + " n" + number + " is healthy",
        () -> Connector.CLEAR_TEXT.httpStatus(endpoint, "/health") == 200);
  }

  private void await(String goal, ServerGroup.Condition<IOException> condition) throws IOException {
    try {
      group.await(goal, TIMEOUT, condition);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while waiting until " + goal, e);
    }
  }

  /** Returns each node's client address as {@code 127.0.0.1:port}. */
  public List<String> endpoints() {
    return IntStream.rangeClosed(1, size)
        .mapToObj(number -> layout.address(number, Port.CLIENT))
        .toList();
  }

  public String name() {
    return program.name();
  }

  public ServerProcess node(int index) {
    return layout.server(index + 1);
  }

  /** Waits until a node has logged a line that contains {@code text}, and returns the line. */
  public String awaitLine(int index, String text) throws IOException {
    ServerProcess node = node(index);
    await(node.name() + " has logged " + text, () -> findLine(node, text).isPresent());
    return findLine(node, text).orElseThrow();
  }

  private static Optional<String> findLine(ServerProcess node, String text) throws IOException {
    return node.log().stream().filter(line -> line.contains(text)).findFirst();
  }

  /** Returns the last log lines of the nodes that exited unexpectedly, or an empty string. */
  public String crashReport() {
    String report = group.crashReport();
    return report.isEmpty() ? "" : program.name() + " has crashed:" + report + "\n";
  }

  /** Shuts the nodes down gracefully and deletes their files. */
  @Override
  public void close() {
    try (group) {
      group.shutDown();
    }
  }
}
