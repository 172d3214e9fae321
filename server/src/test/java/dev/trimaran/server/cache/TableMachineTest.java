package dev.trimaran.server.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.cache.cluster.table.ClusterShape;
import dev.trimaran.cache.cluster.table.NodeFacts;
import dev.trimaran.cache.cluster.table.OwnershipTable;
import dev.trimaran.cache.cluster.table.TableCodec;
import dev.trimaran.cache.cluster.table.TableCommand;
import dev.trimaran.cache.core.model.Slots;
import dev.trimaran.raft.node.StateMachine;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TableMachineTest {

  private final List<OwnershipTable> published = new ArrayList<>();
  private final TableMachine machine = new TableMachine(published::add);

  private static byte[] join(String name) {
    NodeFacts facts = new NodeFacts(name, "a:1", "a:2", "a:3", "", 1, true, NodeFacts.RELEASE);
    return TableCodec.encode(
        new TableCommand.Join(facts, 7, 0, new ClusterShape(new Slots(256), 2, 3)));
  }

  @Test
  void aSnapshotExcludesLaterChangesToTheTable() throws IOException {
    machine.apply(1, 1, join("n1"));
    machine.batchApplied(1);
    try (StateMachine.Snapshot snapshot = machine.snapshot()) {
      machine.apply(2, 1, join("n2"));
      TableMachine other = new TableMachine(published::add);
      other.restore(new ByteArrayInputStream(snapshot.next()));
      other.batchApplied(1);
      assertThat(snapshot.next()).isEmpty();
    }
    assertThat(published.getLast()).isEqualTo(published.getFirst());
    assertThat(published.getLast().nodes()).containsOnlyKeys("n1");
  }

  @Test
  void rejectsCommandsAndSnapshotsFromANewerRelease() {
    byte[] newer = {TableCodec.VERSION + 1};
    assertThatThrownBy(() -> machine.apply(1, 1, newer))
        .hasMessageContaining("run the newer release");
    assertThatThrownBy(() -> machine.restore(new ByteArrayInputStream(newer)))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("run the newer release");
  }
}
