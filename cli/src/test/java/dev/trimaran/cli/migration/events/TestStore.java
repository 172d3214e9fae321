package dev.trimaran.cli.migration.events;

import dev.trimaran.base.net.FreePorts;
import dev.trimaran.server.config.ConfigReader;
import dev.trimaran.server.config.Dialect;
import dev.trimaran.server.config.ResolvedSettings;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.node.EventServer;
import dev.trimaran.server.node.RaftHost;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** An event store whose nodes run in the test's process. */
final class TestStore implements AutoCloseable {

  private record Node(RaftHost host, EventServer server) {}

  private final List<Integer> ports;
  private final int size;
  private final Map<Integer, Node> nodes = new HashMap<>();

  TestStore(Path directory, int size) throws IOException {
    this.size = size;
    this.ports = FreePorts.pick(2 * size);
    String members =
        IntStream.range(0, size)
            .mapToObj(node -> "n" + node + "=" + address(size + node))
            .collect(Collectors.joining(","));
    for (int node = 0; node < size; node++) {
      List<String> flags =
          List.of(
              "--roles=events",
              "--name=n" + node,
              "--data-dir=" + directory.resolve("n" + node),
              "--events-listen=" + address(node),
              "--listen-peer=" + address(size + node),
              "--initial-cluster=" + members);
      ServerConfig config =
          ConfigReader.read(ResolvedSettings.of(Dialect.TRIMARAN, flags, Map.of()));
      RaftHost host = RaftHost.open(config);
      nodes.put(node, new Node(host, EventServer.start(host, config, List.of())));
    }
    nodes.values().forEach(node -> node.server.ready().orTimeout(30, TimeUnit.SECONDS).join());
  }

  private String address(int index) {
    return "127.0.0.1:" + ports.get(index);
  }

  String addresses() {
    return IntStream.range(0, size).mapToObj(this::address).collect(Collectors.joining(","));
  }

  /** Returns the components of a running node. */
  EventServer.Parts parts() {
    return nodes.values().iterator().next().server.parts();
  }

  void stopLeader() {
    stop(
        nodes.keySet().stream()
            .filter(node -> {
              var view = Objects.requireNonNull(nodes.get(node)).host.eventGroup().view();
              return view.self().equals(view.leader());
            })
            .findFirst()
            .orElseThrow());
  }

  private void stop(int index) {
    Node node = Objects.requireNonNull(nodes.remove(index));
    node.server.close();
    node.host.close();
  }

  @Override
  public void close() {
    List.copyOf(nodes.keySet()).forEach(this::stop);
  }
}
