package dev.trimaran.events.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.client.persistent.ReadReq;
import dev.trimaran.events.client.persistent.ReadResp;
import dev.trimaran.events.core.model.EventLimits;
import dev.trimaran.events.node.scavenge.ScavengeConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests retry counts that do not all fit into one checkpoint event. */
final class GroupRetriesTest {

  private static final int MESSAGES = 300;

  @Test
  void aFullCheckpointKeepsOnlyTheHighestRetryCounts(@TempDir Path directory) throws IOException {
    var small = new EventLimits(2_000, 1 << 20, 10_000, 64 << 10, 8, 100_000);
    var node = new ApiFixture(directory, ScavengeConfig.DEFAULT, small);
    try (GroupClients groups = new GroupClients(node)) {
      groups.append("s", MESSAGES);
      groups.create("s", GroupClients.settings().setMaxRetryCount(10));
      GroupClients.Consumer consumer = groups.connect("s", MESSAGES);
      List<ReadResp.ReadEvent> received = new ArrayList<>();
      while (received.size() < MESSAGES) {
        received.add(consumer.next());
      }
      consumer.nack(received.get(200), ReadReq.Nack.Action.Retry);
      consumer.next();
      consumer.requests.onError(new IllegalStateException("the client is gone"));

      groups.until("s", _ -> groups.checkpoint().contains("\"200\":2"));
      groups.calls.restartSubsystem(GroupClients.EMPTY);
      GroupClients.Consumer next = groups.connect("s", MESSAGES);
      List<Integer> retries = new ArrayList<>();
      while (retries.size() < MESSAGES) {
        retries.add(next.next().getRetryCount());
      }
      assertThat(retries.get(200)).isEqualTo(2);
      assertThat(retries.getFirst()).isEqualTo(1);
      assertThat(retries.getLast()).isZero();
      assertThat(node.node().raft().stopped()).isNotDone();
    }
  }
}
