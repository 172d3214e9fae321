package dev.trimaran.benchmarks.library;

import dev.trimaran.client.Trimaran;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Sends the Java API's requests while the launcher records the server's AOT cache. The argument is
 * the comma-separated endpoints of the key-value store.
 */
final class ApiTraining {
  private static final int THREADS_PER_NODE = 4;
  private static final int ROUNDS = 200;

  private ApiTraining() {}

  public static void main(String[] args) {
    List<Trimaran> clients =
        Stream.of(args[0].split(",")).map(node -> Trimaran.builder().etcd(node).build()).toList();
    try (var threads = Executors.newCachedThreadPool()) {
      IntStream.range(0, THREADS_PER_NODE * clients.size())
          .forEach(
              i -> threads.execute(() -> exercise(clients.get(i % clients.size()), "own" + i)));
    }
    clients.forEach(Trimaran::close);
  }

  private static void exercise(Trimaran client, String name) {
    var map = client.map("training", String.class, String.class);
    for (int round = 0; round < ROUNDS; round++) {
      boolean isContended = round % 40 == 0;
      client.lock(isContended ? "shared" : name).acquire(Duration.ofSeconds(30)).close();
      if (isContended) {
        map.put(name, map.get(name).orElse("") + client.counter(name).incrementAndGet());
      }
    }
  }
}
