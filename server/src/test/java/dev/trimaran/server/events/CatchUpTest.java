package dev.trimaran.server.events;

import static dev.trimaran.server.InProcessCluster.join;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.raft.node.model.MemberList;
import dev.trimaran.server.InProcessCluster;
import dev.trimaran.server.host.HostedGroups;
import dev.trimaran.testsupport.Await;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The readiness of a node whose key-value store has a quorum, but whose event store has none. */
@Tag("slow")
class CatchUpTest {

  private final InProcessCluster cluster;

  CatchUpTest(@TempDir Path directory) {
    cluster = new InProcessCluster(directory, 3, "--roles=kv,events");
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void aRestartedNodeIsNotReadyUntilItsEventStoreHasCaughtUp() throws Exception {
    cluster.startAll();
    Await.until(
        "n1 knows that the event store has formed",
        () ->
            cluster
                .host(1)
                .members()
                .list()
                .group(HostedGroups.EVENTS)
                .filter(MemberList.Group::established)
                .isPresent());
    cluster.close();
    cluster.start(2, "--roles=kv");
    cluster.start(1);
    Await.until("the store is ready", () -> readyz("?exclude=events").statusCode() == 200);
    assertThat(readyz("").body()).contains("[-]events failed: the event store is catching up");

    cluster.start(3);
    join(cluster.node(1).ready());
    assertThat(readyz("?verbose").body()).contains("[+]events ok");
  }

  @Test
  void theFirstNodeWithANewEventStoreBecomesReady() throws Exception {
    cluster.startAll("--roles=kv");
    cluster.stop(1);
    cluster.start(1);
    Await.asserted(() -> assertThat(readyz("").statusCode()).isEqualTo(200));
  }

  private HttpResponse<String> readyz(String query) throws Exception {
    URI uri = URI.create("http://" + cluster.address(1, Port.CLIENT) + "/readyz" + query);
    try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      return http.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
    }
  }
}
