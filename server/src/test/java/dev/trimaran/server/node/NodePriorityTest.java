package dev.trimaran.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.client.operations.OperationsGrpc;
import dev.trimaran.events.client.operations.SetNodePriorityReq;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class NodePriorityTest {

  /** A leader that resigns chooses its successor by the priorities that it has heard of. */
  @Test
  void otherNodesLearnANodesPriority(@TempDir Path directory) throws Exception {
    try (EventTrio trio =
            new EventTrio(directory, "--heartbeat-interval-ms=50", "--election-timeout-ms=500")
                .start();
        HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      OperationsGrpc.newBlockingStub(trio.channel(0))
          .setNodePriority(SetNodePriorityReq.newBuilder().setPriority(7).build());
      URI other = URI.create("http://" + trio.channel(1).authority() + "/gossip");
      long deadline = System.nanoTime() + Duration.ofSeconds(30).toNanos();
      String gossip;
      do {
        gossip =
            http.send(HttpRequest.newBuilder(other).build(), HttpResponse.BodyHandlers.ofString())
                .body();
      } while (!gossip.contains("\"nodePriority\":7") && System.nanoTime() < deadline);
      assertThat(gossip).contains("\"nodePriority\":7");
    }
  }
}
