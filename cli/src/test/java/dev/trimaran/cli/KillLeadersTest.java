package dev.trimaran.cli;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cli.cluster.LocalCluster;
import java.io.IOException;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * The one quick test with real processes: the leader of each system gets SIGKILL, and the other two
 * nodes must serve every acknowledged write and accept new ones.
 */
@Timeout(300)
@Tag("long")
class KillLeadersTest extends WithLocalCluster {

  private enum Service {
    KEY_VALUE,
    EVENTS,
    CACHE
  }

  private int writes;

  @Test
  void eachSystemSurvivesTheLossOfItsLeader() throws IOException {
    up("");
    Set<Service> remaining = EnumSet.allOf(Service.class);
    while (true) {
      write();
      Service first = remaining.iterator().next();
      String victim = leader(first);
      remaining.removeIf(service -> service == first || leader(service).equals(victim));
      kill(victim);
      assertEveryWriteIsServed();
      write();
      assertEveryWriteIsServed();
      if (remaining.isEmpty()) {
        return;
      }
      run("up --timeout 120");
    }
  }

  private void write() {
    run(String.format(Locale.ROOT, "kv put key-%1$d value-%1$d --timeout 60", writes));
    run(String.format(Locale.ROOT, "cache set key-%1$d value-%1$d --timeout 60", writes));
    run(
        String.format(
            Locale.ROOT, "stream append log Written {\"number\":%d} --timeout 60", writes));
    writes++;
  }

  private void assertEveryWriteIsServed() {
    for (int i = 0; i < writes; i++) {
      assertThat(run("kv get key-" + i + " --print-value-only --timeout 60"))
          .isEqualTo("value-" + i + "\n");
      assertThat(run("cache get key-" + i + " --timeout 60")).isEqualTo("value-" + i + "\n");
    }
    assertThat(run("stream read log --timeout 60").lines().filter(line -> line.contains("Written")))
        .hasSize(writes);
  }

  /** The name of the node that leads; waits while an election is in progress. */
  private String leader(Service service) {
    return switch (service) {
      case KEY_VALUE -> leaderAmong(LocalCluster.endpoints(cluster()));
      case EVENTS -> leaderAmong(LocalCluster.eventsEndpoints(cluster()));
      case CACHE ->
          run("ring lookup key-0 -o json --timeout 60")
              .replaceAll("(?s).*\"primary\":\"(n\\d)\".*", "$1");
    };
  }

  private String leaderAmong(List<String> endpoints) {
    while (!Thread.currentThread().isInterrupted()) {
      List<String> leaders =
          run("status --timeout 60").lines().filter(line -> line.contains(" yes ")).toList();
      for (int i = 0; i < endpoints.size(); i++) {
        String endpoint = endpoints.get(i) + " ";
        if (leaders.stream().anyMatch(line -> line.startsWith(endpoint))) {
          return "n" + (i + 1);
        }
      }
      LockSupport.parkNanos(MILLISECONDS.toNanos(100));
    }
    throw new AssertionError("none of " + endpoints + " became leader");
  }
}
