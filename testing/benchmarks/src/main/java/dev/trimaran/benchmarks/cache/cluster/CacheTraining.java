package dev.trimaran.benchmarks.cache.cluster;

import dev.trimaran.benchmarks.cache.throughput.Shape;
import dev.trimaran.benchmarks.cache.throughput.ThroughputRow;
import dev.trimaran.chaos.process.resp.RespClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Sends typical requests to a sharded cache while the launcher records the server's AOT cache. The
 * arguments are loopback ports: one node's client port, and then the cluster port of each node.
 */
final class CacheTraining {

  private static final int CLIENTS = 12;
  private static final int VALUE_BYTES = 64;
  private static final int KEYS = 3000;
  private static final Duration STEP = Duration.ofMillis(600);

  private CacheTraining() {}

  public static void main(String[] args) throws IOException {
    // On the client port, a node forwards the requests for the other nodes' keys.
    var forwarded =
        Map.of(address(args[0]), IntStream.range(0, KEYS).mapToObj(i -> "key:" + i).toList());
    load(forwarded, ThroughputRow.SET, 1).sendAll();
    load(forwarded, ThroughputRow.GET, 1).sendAll();

    Map<InetSocketAddress, List<String>> byPrimary = new LinkedHashMap<>();
    for (String port : List.of(args).subList(1, args.length)) {
      try (var client = new RespClient(address(port))) {
        client.send("KEYS", "*");
        byPrimary.put(address(port), client.reply());
      }
    }
    byPrimary.values().removeIf(List::isEmpty);
    for (int pipeline : List.of(1, 8)) {
      load(byPrimary, ThroughputRow.SET, pipeline).run(CLIENTS, STEP);
      load(byPrimary, ThroughputRow.GET, pipeline).run(CLIENTS, STEP);
    }
  }

  private static ClusterLoad load(
      Map<InetSocketAddress, List<String>> keys, ThroughputRow command, int pipeline) {
    return new ClusterLoad(keys, new Shape(command, VALUE_BYTES, pipeline), false);
  }

  private static InetSocketAddress address(String port) {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(port));
  }
}
