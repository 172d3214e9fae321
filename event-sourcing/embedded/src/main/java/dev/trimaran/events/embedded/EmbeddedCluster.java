package dev.trimaran.events.embedded;

import dev.trimaran.base.Checks;
import dev.trimaran.base.NodeId;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.remote.RemoteEventLog;
import io.grpc.ManagedChannel;
import io.grpc.inprocess.InProcessServerBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A cluster of several nodes inside this process. An application's tests can use it to exercise
 * lagging followers and leader changes. Do not use it in production, because all nodes would fail
 * together.
 */
public final class EmbeddedCluster implements AutoCloseable {

  private static final int MAX_NODES = 7;

  private final Path directory;
  private final Object lock = new Object();
  private final List<NodeId> ids;
  private final List<String> names;
  private final LocalNetwork network = new LocalNetwork();
  private final @Nullable EmbeddedNode[] running;

  private EmbeddedCluster(Path directory, int nodes) {
    Checks.argument(
        nodes > 0 && nodes <= MAX_NODES, "a cluster must have 1 to " + MAX_NODES + " nodes");
    this.directory = directory;
    this.ids = IntStream.rangeClosed(1, nodes).mapToObj(NodeId::new).toList();
    this.names = ids.stream().map(_ -> InProcessServerBuilder.generateName()).toList();
    this.running = new EmbeddedNode[nodes];
  }

  /**
   * Starts a cluster of 1 to 7 nodes. Each node uses its own subdirectory of {@code directory}.
   *
   * @throws IOException if a directory is in use or corrupt
   */
  public static EmbeddedCluster start(Path directory, int nodes) throws IOException {
    var cluster = new EmbeddedCluster(directory, nodes);
    try {
      for (int node = 0; node < nodes; node++) {
        cluster.start(node);
      }
      return cluster;
    } catch (IOException | RuntimeException | Error e) {
      cluster.close();
      throw e;
    }
  }

  /** Creates a client that is connected to all nodes. */
  public EventLog connect() {
    List<ManagedChannel> channels = new ArrayList<>();
    names.forEach(name -> channels.add(EmbeddedNode.channel(name)));
    return RemoteEventLog.over(channels, Duration.ofSeconds(30));
  }

  /** Returns the zero-based index of the leader, or -1 if there is currently no leader. */
  public int leader() {
    synchronized (lock) {
      for (int node = 0; node < running.length; node++) {
        EmbeddedNode member = running[node];
        if (member != null && member.isLeader()) {
          return node;
        }
      }
      return -1;
    }
  }

  /** Restarts a stopped node from its existing directory. */
  public void start(int node) throws IOException {
    synchronized (lock) {
      Checks.argument(running[node] == null, "the node is already running");
      NodeId self = ids.get(node);
      running[node] =
          EmbeddedNode.start(
              new EmbeddedNode.EmbeddedNodeContext(
                  self,
                  ids.stream().collect(Collectors.toUnmodifiableSet()),
                  directory.resolve("n" + self.value()),
                  network.forNode(self),
                  names.get(node),
                  null));
    }
  }

  /** Stops a node. */
  public void stop(int node) {
    synchronized (lock) {
      EmbeddedNode member = running[node];
      if (member != null) {
        running[node] = null;
        member.close();
      }
    }
  }

  @Override
  public void close() {
    for (int node = 0; node < running.length; node++) {
      stop(node);
    }
  }
}
