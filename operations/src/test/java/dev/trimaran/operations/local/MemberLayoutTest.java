package dev.trimaran.operations.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.client.config.Service;
import dev.trimaran.operations.local.directory.WritableDirectory;
import dev.trimaran.operations.local.layout.ClusterDirectory;
import dev.trimaran.operations.local.layout.Layout;
import dev.trimaran.operations.local.layout.Layout.Member;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the directory of a local cluster after membership changes. */
class MemberLayoutTest {

  private static final Layout THREE =
      new Layout(3, "127.0.0.1", 2379, 6379, 2113, new Layout.Ring(1, 7001, List.of()));

  @TempDir private Path directory = Path.of("");

  private WritableDirectory write(Layout layout) throws IOException {
    WritableDirectory cluster = new WritableDirectory(directory);
    cluster.write(layout);
    return cluster;
  }

  @Test
  void onlyChangedMembersNeedTheNewFormat() throws IOException {
    write(THREE);
    assertThat(directory.resolve("cluster.properties")).content().contains("format=2");
    Layout changed = THREE.withRaftNodes(List.of(2, 3, 5)).withAdded(List.of(4));
    assertThat(write(changed).layout()).contains(changed);
    assertThat(directory.resolve("cluster.properties")).content().contains("format=3");
    assertThat(new ClusterDirectory(directory).endpoints(Service.KV))
        .containsExactly("127.0.0.1:2389", "127.0.0.1:2399", "127.0.0.1:2419");
    assertThat(new ClusterDirectory(directory).dashboard()).endsWith(":7080");
    assertThat(LocalRing.in(directory).orElseThrow().freeName(Set.of())).isEqualTo("n6");
  }

  @Test
  void aNodeThatRecordedItsRemovalLeavesTheLayout() throws IOException {
    WritableDirectory cluster = write(THREE.withRaftNodes(List.of(1, 2, 3, 4)));
    Member fourth = THREE.member(4);
    Files.createFile(
        Files.createDirectories(cluster.data(fourth).resolve("member")).resolve("removed"));
    cluster.setRemoved(THREE.member(1));
    assertThat(cluster.requireLayout().members())
        .extracting(Member::name)
        .containsExactly("n2", "n3");
    assertThat(cluster.isVacant(fourth)).isFalse();
    assertThat(LocalRing.in(directory).orElseThrow().freeName(Set.of())).isEqualTo("n5");

    cluster.setRemoved(THREE.member(2));
    cluster.setRemoved(THREE.member(3));
    assertThat(new ClusterDirectory(directory).endpoints(Service.EVENTS)).isEmpty();
    assertThatThrownBy(() -> new ClusterDirectory(directory).requireMembers().endpoints(Service.KV))
        .hasMessageContaining("have been removed");
  }
}
