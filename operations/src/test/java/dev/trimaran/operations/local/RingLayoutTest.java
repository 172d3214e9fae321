package dev.trimaran.operations.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.client.config.Service;
import dev.trimaran.operations.local.directory.WritableDirectory;
import dev.trimaran.operations.local.layout.ClusterDirectory;
import dev.trimaran.operations.local.layout.Layout;
import dev.trimaran.operations.local.layout.Layout.Member;
import dev.trimaran.operations.local.process.PortCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which ring a local cluster gets, and what its directory records about it. */
class RingLayoutTest {

  private static final Layout THREE = new Layout(3, "127.0.0.1", 2379, 6379, 2113);

  @TempDir private Path temporary = Path.of("");

  private RingRequest options = RingRequest.DEFAULT;

  @Test
  void severalNodesFormAnUnshardedClusterAndOneNodeIsStandalone() {
    Layout layout = options.applyTo(THREE, true, 3);
    assertThat(layout.ring().shards()).isEqualTo(1);
    assertThat(layout.members()).extracting(Member::cachePort).containsExactly(6379, 6389, 6399);
    assertThat(layout.members()).extracting(Member::clusterPort).containsExactly(7001, 7011, 7021);
    assertThat(options.applyTo(new Layout(1, "127.0.0.1", 2379, 6379, 0), true, 1).hasRing())
        .isFalse();
    assertThat(options.applyTo(new Layout(3, "127.0.0.1", 2379, 0, 0), true, 3).hasRing())
        .isFalse();
  }

  @Test
  void aCacheOnNodeOneStaysStandaloneWhileAnyNodeRuns() {
    assertThat(options.applyTo(THREE, false, 3).members())
        .extracting(Member::cachePort)
        .containsExactly(6379, 0, 0);
    options = new RingRequest(256, null);
    assertThatThrownBy(() -> options.applyTo(THREE, false, 3))
        .hasMessageContaining("while nodes are running");
    assertThat(options.applyTo(THREE, true, 3).ring().shards()).isEqualTo(256);
  }

  @Test
  void theShardCountAppliesOnlyToANewClusterButTheClusterPortMayChange() {
    Layout sharded = THREE.with(new Layout.Ring(256, 7001, List.of(4)));
    assertThat(options.applyTo(sharded, true, 3)).isEqualTo(sharded);
    options = new RingRequest(null, 8001);
    assertThat(options.applyTo(sharded, true, 3).ring())
        .isEqualTo(new Layout.Ring(256, 8001, List.of(4)));
    options = new RingRequest(1, 8001);
    assertThat(options.applyTo(sharded, true, 3).ring().shards()).isEqualTo(256);
    options = new RingRequest(256, null);
    assertThatThrownBy(
            () -> options.applyTo(THREE.with(new Layout.Ring(1, 7001, List.of())), true, 3))
        .hasMessageContaining("created with --cache-shards 1");
  }

  @Test
  void portsThatOverlapAreRejected() {
    Layout layout = THREE.with(new Layout.Ring(1, 6389, List.of()));
    assertThatThrownBy(() -> PortCheck.requireFree(layout, List.of()))
        .hasMessageContaining("port 6389 of n2 (cache) is also port 6389 of n1");
  }

  @Test
  void aRemovedNodeIsGoneOnceItsProcessHasExited() throws IOException {
    WritableDirectory cluster = new WritableDirectory(temporary);
    Layout layout = THREE.with(new Layout.Ring(256, 7001, List.of(4, 5)));
    cluster.write(layout);
    assertThat(temporary.resolve("cluster.properties")).content().contains("format=2");
    Files.createDirectories(temporary.resolve("n4"));
    LocalRing ring = LocalRing.in(temporary).orElseThrow();
    ring.setLeaving("n4", true);
    assertThat(cluster.requireLayout()).as("stopped while its data moved").isEqualTo(layout);
    assertThat(ring.freeName(Set.of())).isEqualTo("n6");

    Files.writeString(
        temporary.resolve("n4/process"),
        ProcessHandle.current().pid() + "\n2001-01-01T00:00:00Z\n");
    assertThat(cluster.requireLayout().members())
        .extracting(Member::name)
        .containsExactly("n1", "n2", "n3", "n5");
    assertThat(ring.freeName(Set.of())).isEqualTo("n4");
    assertThat(ring.freeName(Set.of("n4"))).isEqualTo("n6");
    assertThat(new ClusterDirectory(temporary).endpoints(Service.KV)).hasSize(3);
    assertThat(new ClusterDirectory(temporary).endpoints(Service.CACHE)).hasSize(4);
  }
}
