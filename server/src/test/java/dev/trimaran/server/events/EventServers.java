package dev.trimaran.server.events;

import dev.trimaran.base.net.FreePorts;
import dev.trimaran.server.config.ConfigReader;
import dev.trimaran.server.config.Dialect;
import dev.trimaran.server.config.ResolvedSettings;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.node.EventServer;
import dev.trimaran.server.node.RaftHost;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Servers of the event store in this process, which find each other over loopback. */
final class EventServers implements AutoCloseable {

  /** A server and what it runs on. */
  private record Running(RaftHost host, EventServer server) {}

  private final Path directory;
  private final List<String> flags;
  private final List<Integer> peers;
  private final List<Integer> ports;
  private final @Nullable Running[] running;

  private EventServers(Path directory, int nodes, List<String> flags) throws IOException {
    this.directory = directory;
    this.flags = flags;
    List<Integer> free = FreePorts.pick(2 * nodes);
    this.peers = free.subList(0, nodes);
    this.ports = free.subList(nodes, 2 * nodes);
    this.running = new Running[nodes];
  }

  /**
   * Starts nodes and waits until each is ready.
   *
   * @param flags of each server besides names and addresses
   */
  static EventServers start(Path directory, int nodes, String... flags) throws IOException {
    EventServers all = new EventServers(directory, nodes, List.of(flags));
    try {
      for (int node = 0; node < nodes; node++) {
        all.launch(node);
      }
      for (Running one : all.running) {
        if (one != null) {
          one.server.ready().orTimeout(30, TimeUnit.SECONDS).join();
        }
      }
      return all;
    } catch (IOException | RuntimeException e) {
      all.close();
      throw e;
    }
  }

  /** Starts a node over what its directory holds. */
  void launch(int node) throws IOException {
    List<String> words =
        new ArrayList<>(
            List.of(
                "--roles=events",
                "--name=n" + node,
                "--data-dir=" + directory.resolve("n" + node),
                "--events-listen=" + address(node),
                "--listen-peer=127.0.0.1:" + peers.get(node),
                "--initial-cluster="
                    + IntStream.range(0, peers.size())
                        .mapToObj(other -> "n" + other + "=127.0.0.1:" + peers.get(other))
                        .collect(Collectors.joining(","))));
    words.addAll(flags);
    ServerConfig config = ConfigReader.read(ResolvedSettings.of(Dialect.TRIMARAN, words, Map.of()));
    RaftHost host = RaftHost.open(config);
    try {
      running[node] = new Running(host, EventServer.start(host, config, List.of()));
    } catch (IOException | RuntimeException e) {
      host.close();
      throw e;
    }
  }

  /** Where a node serves events. */
  String address(int node) {
    return "127.0.0.1:" + ports.get(node);
  }

  /** All of them, separated by commas. */
  String addresses() {
    return IntStream.range(0, ports.size())
        .mapToObj(this::address)
        .collect(Collectors.joining(","));
  }

  /** Stops a node; if it led, another does so soon. */
  void stop(int node) {
    Running one = running[node];
    if (one != null) {
      running[node] = null;
      one.server.close();
      one.host.close();
    }
  }

  @Override
  public void close() {
    for (int node = 0; node < running.length; node++) {
      stop(node);
    }
  }
}
