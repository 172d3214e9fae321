package dev.trimaran.server;

import static dev.trimaran.server.InProcessCluster.join;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.KvClientConfig;
import dev.trimaran.server.events.EventCalls;
import dev.trimaran.testsupport.Await;
import io.grpc.StatusException;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Graceful restarts of followers fail no request of a client that connects to another node. */
@Tag("slow")
class RollingRestartTest {

  private static final int WRITERS = 4;
  private static final int RESTARTS = 4;

  @TempDir private Path directory = Path.of("");

  private final Queue<Exception> failures = new ConcurrentLinkedQueue<>();
  private final AtomicInteger sent = new AtomicInteger();
  private volatile boolean isDone;

  private interface Write {
    void send(int number) throws Exception;
  }

  @Test
  void noPutFailsWhileFollowersRestart() throws IOException {
    try (var cluster = new InProcessCluster(directory, 3, "--election-timeout-ms=3000").startAll();
        KvClient client =
            KvClient.connect(
                KvClientConfig.of(List.of(cluster.addresses(Port.CLIENT).split(",")))
                    .withChoice(KvClientConfig.Choice.ROUND_ROBIN)
                    .withTimeout(Await.TIMEOUT))) {
      var status = join(client.status());
      int leader = 1;
      while (cluster.host(leader).topology().self().value() != status.getLeader()) {
        leader++;
      }
      restartFollowers(cluster, leader, number -> KvClient.join(client.put("k" + number, "v")));
    }
  }

  @Test
  void noAppendFailsWhileFollowersRestart() throws IOException {
    try (var cluster =
        new InProcessCluster(directory, 3, "--roles=events", "--election-timeout-ms=3000")
            .startAll()) {
      int leader = EventCalls.leader(cluster);
      restartFollowers(cluster, leader, number -> append(cluster, number));
      assertThat(EventCalls.all(cluster, leader))
          .filteredOn(each -> each.getEvent().getMetadataOrThrow("type").equals("written"))
          .hasSize(sent.get());
    }
  }

  private static void append(InProcessCluster cluster, int number) throws Exception {
    for (int node = number; ; node++) {
      try {
        EventCalls.append(cluster, node % 3 + 1, number, "", ByteString.EMPTY);
        return;
      } catch (StatusException e) {
        if (!(e.getCause() instanceof ConnectException)) {
          throw e;
        }
      }
    }
  }

  private void restartFollowers(InProcessCluster cluster, int leader, Write write)
      throws IOException {
    List<CompletableFuture<Void>> writers = new ArrayList<>();
    for (int i = 0; i < WRITERS; i++) {
      writers.add(CompletableFuture.runAsync(() -> repeat(write), Thread.ofVirtual()::start));
    }
    try {
      for (int restart = 0; restart < RESTARTS; restart++) {
        int goal = sent.get() + 300;
        Await.until("more writes", () -> sent.get() > goal || !failures.isEmpty());
        int follower = (leader + restart % 2) % 3 + 1;
        cluster.stop(follower);
        cluster.start(follower);
        cluster.awaitReady();
      }
    } finally {
      isDone = true;
      writers.forEach(InProcessCluster::join);
    }
    assertThat(failures).isEmpty();
  }

  private void repeat(Write write) {
    while (!isDone) {
      try {
        write.send(sent.incrementAndGet());
      } catch (Exception e) {
        failures.add(e);
        return;
      }
    }
  }
}
