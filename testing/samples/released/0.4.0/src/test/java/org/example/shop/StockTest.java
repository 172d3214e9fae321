package org.example.shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.trimaran.raft.typed.NodeOptions;
import dev.trimaran.raft.typed.TypedMachine;
import dev.trimaran.raft.typed.TypedNode;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A typed state machine. */
class StockTest {

  record Delivery(String article, int count) {}

  static final class Stock implements TypedMachine<Delivery, Integer> {
    private final Map<String, Integer> counts = new TreeMap<>();

    @Override
    public Integer apply(Delivery delivery) {
      return counts.merge(delivery.article(), delivery.count(), Integer::sum);
    }
  }

  @Test
  void aNodeExecutesCommandsAndQueries(@TempDir Path directory) throws Exception {
    int port;
    try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = socket.getLocalPort();
    }
    NodeOptions options =
        NodeOptions.of(1, List.of("127.0.0.1:" + port), directory)
            .withTimeout(Duration.ofMinutes(2));
    try (var node = TypedNode.start(Stock.class, options)) {
      node.execute(new Delivery("tea", 2));
      assertEquals(5, node.execute(new Delivery("tea", 3)));
      assertEquals(Map.of("tea", 5), node.query(stock -> Map.copyOf(stock.counts)));
    }
  }
}
