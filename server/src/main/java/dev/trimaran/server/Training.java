package dev.trimaran.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Runs a three-node cluster in one process while the launcher records the server's AOT cache. The
 * cache then covers the code of both leaders and followers. The arguments are a directory and a
 * port. Each node uses consecutive loopback ports for {@link #LISTENERS}, starting ten ports after
 * the previous node.
 */
final class Training {

  private static final int NODES = 3;
  private static final int PORTS_PER_NODE = 10;
  private static final List<String> LISTENERS =
      List.of(
          "--listen-client",
          "--listen-peer",
          "--events-listen",
          "--cache-listen",
          "--cache-cluster-listen",
          "--cache-bus-listen",
          "--dashboard-listen");

  private Training() {}

  public static void main(String[] args) throws IOException {
    Path directory = Files.createDirectories(Path.of(args[0]));
    int port = Integer.parseInt(args[1]);
    Path secret = Files.createTempFile(directory, "secret", ""); // Only the owner can read it.
    Files.writeString(secret, UUID.randomUUID().toString());
    String founders =
        IntStream.range(0, NODES)
            .mapToObj(node -> "n" + node + "=" + address(port, node, "--listen-peer"))
            .collect(Collectors.joining(","));
    for (int node = 0; node < NODES; node++) {
      List<String> words = new ArrayList<>(List.of("server", "--name", "n" + node));
      words.addAll(List.of("--data-dir", directory.resolve("n" + node).toString()));
      words.addAll(List.of("--roles", "kv,events,cache", "--initial-cluster", founders));
      words.addAll(List.of("--cache-shards", "256"));
      words.addAll(List.of("--cache-cluster-secret-file", secret.toString()));
      for (String listener : LISTENERS) {
        words.addAll(List.of(listener, address(port, node, listener)));
      }
      Thread.ofPlatform().start(() -> Main.main(words.toArray(String[]::new)));
    }
  }

  private static String address(int port, int node, String listener) {
    return "127.0.0.1:" + (port + node * PORTS_PER_NODE + LISTENERS.indexOf(listener));
  }
}
