package dev.trimaran.raft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Retention;
import dev.trimaran.raft.node.model.DamagedFileException;
import dev.trimaran.raft.node.model.WrongDirectoryException;
import dev.trimaran.simulation.Simulation;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Startup errors name the right file, and following their advice has the stated result. */
class StartupAdviceTest {

  private static final NodeId ONE = new NodeId(1);
  private static final String GROUP = "group-0000000000000002/";
  private static final String SEGMENT = "wal/0000000000000001.wal";

  private final Simulation simulation = new Simulation(1);
  private final RaftNodeConfig second =
      new SimulatedCluster(simulation, 1).config.withGroup(2).withRetention(Retention.KEEP);

  private RaftNode start(RaftNodeConfig config, ListMachine machine) throws IOException {
    simulation.kill(ONE);
    return RaftGroups.open(simulation.world(ONE)).start(config, machine);
  }

  private void await(CompletableFuture<?> future) {
    simulation.runUntil(future::isDone, Duration.ofSeconds(10));
    assertThat(future).isCompleted();
  }

  /** The files of the second group after five writes and a clean stop. */
  private Map<String, byte[]> written() throws IOException {
    RaftNode node = RaftGroups.open(simulation.world(ONE)).start(second, new ListMachine());
    for (int i = 0; i < 5; i++) {
      await(node.propose(new byte[] {'a'}));
    }
    node.shutdown();
    await(node.stopped());
    simulation.run(Duration.ofSeconds(1));
    simulation.kill(ONE);
    return new TreeMap<>(simulation.disk(ONE).copy());
  }

  private static byte[] segment(Map<String, byte[]> files) {
    return Objects.requireNonNull(files.get(GROUP + SEGMENT));
  }

  @Test
  void aCorruptionErrorNamesTheGroupsFileAndSuggestsNoUselessDeletion() throws IOException {
    Map<String, byte[]> files = written();
    segment(files)[520] ^= 1;
    simulation.disk(ONE).restore(files);
    assertThatThrownBy(() -> start(second, new ListMachine()))
        .hasMessageStartingWith(GROUP + SEGMENT + " is damaged")
        .hasMessageNotContaining("wal/end")
        .isInstanceOfSatisfying(
            DamagedFileException.class, e -> assertThat(e.file()).isEqualTo(SEGMENT));
  }

  @Test
  void deletingTheNamedEndFileStartsWithoutTheLostWrite() throws IOException {
    Map<String, byte[]> files = written();
    byte[] segment = segment(files);
    int last = segment.length - 1;
    while (segment[last] == 0) {
      last--;
    }
    segment[last] ^= 1;
    simulation.disk(ONE).restore(files);
    assertThatThrownBy(() -> start(second, new ListMachine()))
        .hasMessageContaining("without the acknowledged writes")
        .hasMessageEndingWith("delete " + GROUP + "wal/end");

    simulation.kill(ONE);
    files.remove(GROUP + "wal/end");
    simulation.disk(ONE).restore(files);
    ListMachine machine = new ListMachine();
    await(start(second, machine).readIndex());
    assertThat(machine.commands()).hasSize(4);
  }

  @Test
  void aConfigurationErrorDoesNotSuggestAnEmptyDirectory() throws IOException {
    written();
    for (RaftNodeConfig wrong :
        List.of(second.withSelf(new NodeId(2)), second.withRetention(Retention.COMPACT))) {
      assertThatThrownBy(() -> start(wrong, new ListMachine()))
          .isInstanceOf(WrongDirectoryException.class)
          .hasMessageStartingWith(GROUP + SEGMENT)
          .hasMessageNotContaining("empty");
    }
  }

  @Test
  void doesNotSuggestRejoiningInAGroupOfTwoVoters() {
    SimulatedCluster cluster = new SimulatedCluster(2, 2).startAll();
    for (int i = 0; i < 3; i++) {
      cluster.put(cluster.leader(), "write");
    }
    cluster.kill(ONE);
    Map<String, byte[]> files = cluster.simulation.disk(ONE).copy();
    Objects.requireNonNull(files.get(SEGMENT))[520] ^= 1;
    cluster.simulation.disk(ONE).restore(files);
    assertThatThrownBy(() -> cluster.start(ONE)).hasMessageContaining("cannot rejoin");

    cluster.kill(ONE);
    cluster.simulation.run(Duration.ofSeconds(5));
    cluster.simulation.disk(ONE).restore(Map.of());
    RunningNode rejoining = cluster.start(ONE, true);
    cluster.simulation.run(Duration.ofSeconds(20));
    assertThat(rejoining.view().leader()).isNull();
  }
}
