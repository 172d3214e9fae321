package dev.trimaran.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.client.config.Service;
import dev.trimaran.operations.local.layout.ClusterDirectory;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The leader of each system gets SIGKILL, and the other two nodes must serve every acknowledged
 * write and accept new ones.
 */
@Tag("slow")
class KillLeadersTest {

  private enum Store {
    KEY_VALUE,
    EVENTS,
    CACHE
  }

  private int writes;

  @Test
  void eachSystemSurvivesTheLossOfItsLeader() throws IOException {
    cluster.create("up");
    assertThat(cluster.run("up")).containsPattern("if n1 is down: http://\\S+ or http://");
    Set<Store> remaining = EnumSet.allOf(Store.class);
    while (true) {
      write();
      Store first = remaining.iterator().next();
      String victim = leader(first);
      remaining.removeIf(service -> service == first || leader(service).equals(victim));
      cluster.kill(victim);
      assertEveryWriteIsServed();
      write();
      assertEveryWriteIsServed();
      if (remaining.isEmpty()) {
        return;
      }
      cluster.run("up");
    }
  }

  @AutoClose private final ProcessCluster cluster;

  KillLeadersTest(@TempDir Path temporary) throws IOException {
    cluster = new ProcessCluster(temporary.resolve("cluster"));
  }

  private void write() {
    cluster.run(String.format(Locale.ROOT, "kv put key-%1$d value-%1$d", writes));
    cluster.run(String.format(Locale.ROOT, "cache set key-%1$d value-%1$d", writes));
    cluster.run(String.format(Locale.ROOT, "stream append log Written {\"number\":%d}", writes));
    writes++;
  }

  private void assertEveryWriteIsServed() {
    for (int i = 0; i < writes; i++) {
      assertThat(cluster.run("kv get key-" + i + " --print-value-only"))
          .isEqualTo("value-" + i + "\n");
      assertThat(cluster.run("cache get key-" + i + "")).isEqualTo("value-" + i + "\n");
    }
    assertThat(cluster.run("stream read log").lines().filter(line -> line.contains("Written")))
        .hasSize(writes);
  }

  /** The name of the node that leads; waits while an election is in progress. */
  private String leader(Store service) {
    return switch (service) {
      case KEY_VALUE -> leaderAmong(new ClusterDirectory(cluster.directory).endpoints(Service.KV));
      case EVENTS -> leaderAmong(new ClusterDirectory(cluster.directory).endpoints(Service.EVENTS));
      case CACHE ->
          cluster
              .run("ring lookup key-0 -o json")
              .replaceAll("(?s).*\"primary\":\"(n\\d)\".*", "$1");
    };
  }

  private String leaderAmong(List<String> endpoints) {
    return Await.value(
        "one of " + endpoints + " leads",
        () ->
            cluster
                .run("status")
                .lines()
                .filter(line -> line.contains(" yes "))
                .map(line -> endpoints.indexOf(line.substring(0, line.indexOf(' '))))
                .filter(index -> index >= 0)
                .map(index -> "n" + (index + 1))
                .findFirst());
  }
}
