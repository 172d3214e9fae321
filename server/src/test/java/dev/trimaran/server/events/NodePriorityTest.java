package dev.trimaran.server.events;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.events.client.operations.OperationsGrpc;
import dev.trimaran.events.client.operations.SetNodePriorityReq;
import dev.trimaran.server.InProcessCluster;
import dev.trimaran.testsupport.Await;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class NodePriorityTest {

  /** A leader that resigns chooses its successor by the priorities that it has received. */
  @Test
  void otherNodesLearnANodesPriority(@TempDir Path directory) throws Exception {
    try (InProcessCluster trio =
            new InProcessCluster(
                    directory,
                    3,
                    "--roles=events",
                    "--heartbeat-interval-ms=50",
                    "--election-timeout-ms=500")
                .startAll();
        HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      OperationsGrpc.newBlockingStub(trio.channel(1, Port.EVENTS))
          .setNodePriority(SetNodePriorityReq.newBuilder().setPriority(7).build());
      URI other = URI.create("http://" + trio.channel(2, Port.EVENTS).authority() + "/gossip");
      var request = HttpRequest.newBuilder(other).build();
      Await.asserted(() ->
          assertThat(http.send(request, HttpResponse.BodyHandlers.ofString()).body())
              .contains("\"nodePriority\":7"));
    }
  }
}
