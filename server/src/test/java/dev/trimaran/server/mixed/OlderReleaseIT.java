package dev.trimaran.server.mixed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.chaos.process.cluster.ClusterSpec;
import dev.trimaran.chaos.process.cluster.ClusterUnderTest;
import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.chaos.process.cluster.Program;
import dev.trimaran.chaos.process.cluster.Role;
import dev.trimaran.server.cluster.TestProgram;
import dev.trimaran.testsupport.Await;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** This build beside real nodes of a release from which there is no rolling upgrade. */
@Tag("older-releases")
class OlderReleaseIT {

  private static final String ERROR = "runs a release before 0.8.0";

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory = Path.of("");

  @Test
  void refusesARollingUpgradeButAcceptsAFullStop() throws Exception {
    Program older = TestProgram.release("0.7.0", "512m");
    Program thisBuild = TestProgram.server("512m");
    var spec = new ClusterSpec(older, Set.of(Role.KV, Role.EVENTS), 3, 1, false, Await.TIMEOUT);
    try (var cluster = ClusterUnderTest.prepare(spec, directory)) {
      cluster.launch(older, 1, 2, 3);
      MixedReleaseIT.awaitReady(cluster);
      Feature.Check stored;
      try (var node = new Clients(cluster, 3)) {
        stored = KeyValueFeatures.ALL.getFirst().use().through(node, "before");
      }

      for (int refused : List.of(1, 3)) { // The node with the smaller ID dials first.
        cluster.shutDown(refused);
        cluster.launch(thisBuild, refused);
        assertThat(cluster.layout().server(refused).awaitExit(Await.TIMEOUT)).isNotZero();
        assertThat(cluster.layout().server(refused).logSinceStart())
            .anyMatch(line -> line.contains(ERROR));
        cluster.launch(older, refused);
        verify(cluster, refused, stored);
      }

      for (int node = 1; node <= 3; node++) {
        cluster.shutDown(node);
      }
      cluster.launch(thisBuild, 1);
      cluster.awaitProbe(Port.CLIENT, "/livez");
      cluster.launch(thisBuild, 2);
      verify(cluster, 2, stored);

      cluster.launch(older, 3);
      Await.asserted(() ->
          assertThat(cluster.layout().server(2).log())
              .anyMatch(line -> line.contains(" ERROR ") && line.contains("n3 " + ERROR)));
      cluster.shutDown(3);
      cluster.launch(thisBuild, 3);
      verify(cluster, 3, stored);
    }
  }

  @Test
  void aCacheNodeThatIsNoMemberRefusesToServe() throws Exception {
    Program older = TestProgram.release("0.7.0", "512m").with("--cache-vnodes=256");
    Program thisBuild = TestProgram.server("512m").with("--cache-vnodes=256");
    var spec = new ClusterSpec(older, Set.of(Role.CACHE), 1, 256, false, Await.TIMEOUT);
    try (var cluster = ClusterUnderTest.prepare(spec, directory)) {
      var node = cluster.layout().server(2);
      cluster.launch(older, 1);
      node.start(cluster.layout().cacheNode(2, thisBuild, List.of(1)));
      assertThat(node.awaitExit(Await.TIMEOUT)).isNotZero();
      assertThat(node.log()).anyMatch(line -> line.contains("n1 " + ERROR));

      node.start(cluster.layout().cacheNode(2, older, List.of(1)));
      Await.asserted(() ->
          assertThat(node.logSinceStart()).anyMatch(line -> line.contains("joined the cluster")));
    }
  }

  private static void verify(ClusterUnderTest cluster, int node, Feature.Check stored)
      throws Exception {
    MixedReleaseIT.awaitReady(cluster);
    try (var clients = new Clients(cluster, node)) {
      stored.through(clients);
    }
  }
}
