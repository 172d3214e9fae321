package dev.trimaran.server;

import static dev.trimaran.server.InProcessCluster.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.NodeId;
import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.raft.node.Membership;
import dev.trimaran.raft.node.model.NewMember;
import dev.trimaran.server.cluster.Concurrently;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.identity.NodeRemovedException;
import dev.trimaran.server.recovery.ClusterRecovery;
import dev.trimaran.server.tls.ServerTls;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Servers in this process whose settings or origins differ. */
@Tag("slow")
class ServerAgreementTest {
  @TempDir Path root;

  private InProcessCluster cluster(int founders, String roles) {
    return new InProcessCluster(
        root,
        founders,
        "--roles=" + roles,
        "--heartbeat-interval-ms=50",
        "--election-timeout-ms=500");
  }

  private String key(String digit) throws IOException {
    return "--events-master-key-file=" + Files.writeString(root.resolve(digit), digit.repeat(64));
  }

  @Test
  void aMisconfiguredInitialMemberStopsEvenIfItStartedFirst() throws IOException {
    String right = key("a");
    String on = "--events-authentication=on";
    try (InProcessCluster cluster = cluster(3, "events")) {
      var wrong =
          cluster
              .start(1, key("b"), on)
              .anyStopped()
              .whenCompleteAsync((result, failure) -> cluster.stop(1));
      Concurrently.forEach(List.of(2, 3), node -> cluster.start(node, right, on));
      assertThatThrownBy(() -> join(wrong)).hasMessageContaining("n1 has the master key");
      cluster.awaitReady();

      assertThatThrownBy(() -> cluster.start(1, on)).hasMessageContaining("n1 has no master key");
      assertThatThrownBy(() -> cluster.start(1, right))
          .hasMessageContaining("--events-authentication on");
      join(cluster.start(1, right, on).ready());
    }
  }

  @Test
  void aNewMemberWithTheWrongMasterKeyWaitsUntilItIsRemoved() throws IOException {
    try (InProcessCluster cluster = cluster(1, "events").startAll(key("a"))) {
      Membership members = cluster.host(1).members();
      join(members.await(list -> list.members().getFirst().hasStarted()));
      NodeId added = join(members.add(NewMember.of("n2", cluster.address(2, Port.PEER)))).id();
      var start =
          new FutureTask<>(
              () -> cluster.start(2, key("b"), "--join=" + cluster.address(1, Port.PEER)));
      Thread.ofPlatform().daemon().start(start);

      Await.asserted(() ->
          assertThat(join(members.status()).getLast().waitsFor())
              .contains("n2 has the master key")
              .doesNotContain("the role"));
      join(members.remove(added));
      assertThatThrownBy(start::get).hasCauseInstanceOf(NodeRemovedException.class);
    }
  }

  @Test
  void onlyOneOfTwoRecoveredNodesServesEvenWhileThatNodeIsDown() throws IOException {
    try (InProcessCluster cluster = cluster(2, "kv").startAll()) {
      Concurrently.forEach(List.of(1, 2), cluster::stop);
      for (ServerConfig config : cluster.configs()) {
        ClusterRecovery.beforeStart(config, ServerTls.load(config), true);
      }
      var stopped = new CompletableFuture<Integer>();
      Concurrently.forEach(
          List.of(1, 2),
          node -> {
            try {
              var _ =
                  cluster
                      .start(node)
                      .anyStopped()
                      .exceptionallyAsync(_ -> {
                        cluster.stop(node);
                        stopped.complete(node);
                        return null;
                      });
            } catch (IOException e) {
              stopped.complete(node);
            }
          });
      int loser = join(stopped);
      join(cluster.node(3 - loser).ready());
      cluster.stop(3 - loser);

      assertThatThrownBy(() -> cluster.start(loser))
          .hasMessageContainingAll("was recovered separately", "member add");
      Files.delete(root.resolve("n" + loser + "/member/split"));
      join(cluster.start(loser).ready());
    }
  }
}
