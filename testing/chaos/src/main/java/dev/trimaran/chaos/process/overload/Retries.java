package dev.trimaran.chaos.process.overload;

import dev.trimaran.chaos.process.cluster.Node;
import dev.trimaran.chaos.process.cluster.UnavailableException;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Repeats the requests before and after the overload, which must succeed in the end. */
record Retries(List<Node> nodes, Duration timeout) {

  private static final Duration PAUSE = Duration.ofMillis(200);

  @FunctionalInterface
  interface Query<T> {
    T send(Node node) throws IOException;
  }

  @FunctionalInterface
  interface Update {
    void send(Node node) throws IOException;
  }

  /**
   * Tries the nodes in turn.
   *
   * @throws UnavailableException if the timeout expires or a node has exited
   */
  <T> T get(String goal, Query<T> query) throws InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    for (int attempt = 0; ; attempt++) {
      Node node = nodes.get(attempt % nodes.size());
      try {
        return query.send(node);
      } catch (IOException | StatusRuntimeException e) {
        if (System.nanoTime() - deadline > 0 || !node.process().isAlive()) {
          throw new UnavailableException("cannot " + goal + " on " + node + ": " + e.getMessage());
        }
        Thread.sleep(PAUSE);
      }
    }
  }

  void run(String goal, Update update) throws InterruptedException {
    get(
        goal,
        node -> {
          update.send(node);
          return true;
        });
  }

  Retries on(Node node) {
    return new Retries(List.of(node), timeout);
  }
}
