package dev.trimaran.apichaos.drill;

import dev.trimaran.chaos.process.cluster.Node;
import dev.trimaran.client.Trimaran;
import dev.trimaran.client.api.LockHandle;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** All nodes restart without their data, while a client only watches and holds a lock. */
final class EmptyClusterDrill {
  private EmptyClusterDrill() {}

  static String run(Stage stage) throws IOException, InterruptedException {
    try (Trimaran client = stage.client().sessionTtl(Duration.ofMinutes(5)).build()) {
      var limits = client.map("limits", String.class, Integer.class);
      limits.put("old", 1);
      limits.put("both", 1);
      Map<String, Integer> copy = new ConcurrentHashMap<>();
      limits.watch(change -> {
        // The bug: the copy keeps the entries that the new store does not have.
        if (change.value().isPresent() || !stage.hasBug) {
          copy.compute(change.key(), (key, old) -> change.value().orElse(null));
        }
      });
      LockHandle lock = client.lock("chief").acquire(Stage.WAIT);
      stage.cluster.await("the watch has both entries", () -> copy.size() == 2);

      stage.cluster.kill(stage.cluster.members());
      for (Node node : stage.cluster.members()) {
        stage.cluster.wipe(node.process());
      }
      stage.startNodes();
      try (Trimaran other = stage.client().build()) {
        for (int value : List.of(2, 3)) {
          other.map("limits", String.class, Integer.class).put("both", value);
          stage.cluster.await(
              "the watch follows the new store", () -> copy.getOrDefault("both", 0) == value);
        }
      }
      stage.check(
          copy.equals(Map.of("both", 3)), "the watch's copy is " + copy + " instead of {both=3}");
      stage.check(!lock.isHeld(), "a lock of the old store is still held");
      stage.check(!client.health().isHealthy(), "health() does not report the new store");
      return "the token went from %s to %s"
          .formatted(lock.token(), client.lock("chief").acquire(Stage.WAIT).token());
    }
  }
}
