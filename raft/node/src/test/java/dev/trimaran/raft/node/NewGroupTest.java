package dev.trimaran.raft.node;

import static dev.trimaran.raft.node.SimulatedCluster.id;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.raft.node.model.LostDirectoryException;
import dev.trimaran.raft.node.model.MemberList;
import dev.trimaran.simulation.Simulation;
import dev.trimaran.testsupport.Seeds;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A group that an upgrade introduces node by node, in directories that another group uses. */
class NewGroupTest {

  private final Simulation simulation = new Simulation(Seeds.first());
  private final RaftNodeConfig config = new SimulatedCluster(simulation, 3).config;

  /** Restarts a node with the given groups, and returns the last group. */
  private RaftNode restart(int node, long... groupIds) throws IOException {
    simulation.crash(id(node));
    RaftGroups groups = RaftGroups.open(simulation.world(id(node)));
    RaftNode last = null;
    for (long group : groupIds) {
      last = groups.start(config.withSelf(id(node)).withGroup(group), new ListMachine());
    }
    return Objects.requireNonNull(last);
  }

  private RaftNode upgrade(int node) throws IOException {
    return restart(node, 1, MemberList.GROUP);
  }

  private boolean serves(RaftNode node) {
    CompletableFuture<Long> read = node.readIndex();
    simulation.runUntil(read::isDone, Duration.ofSeconds(10));
    return read.isDone() && !read.isCompletedExceptionally();
  }

  @BeforeEach
  void upgradeTwoOfThreeNodes() throws IOException {
    restart(1, 1);
    restart(2, 1);
    assertThat(serves(restart(3, 1))).isTrue();
    upgrade(1);
    assertThat(serves(upgrade(2))).isTrue();
  }

  @Test
  void theLastNodeGivesTheGroupAMajorityAfterAnotherNodeHasFailed() throws IOException {
    simulation.crash(id(1));
    upgrade(2);
    assertThat(serves(upgrade(3))).isTrue();
  }

  @Test
  void aWipedNodeDoesNotGiveANewGroupAMajority() throws IOException {
    simulation.crash(id(1));
    upgrade(2);
    simulation.crash(id(3));
    simulation.disk(id(3)).wipe();
    assertThat(serves(upgrade(3))).isFalse();
  }

  @Test
  void aBackupFromBeforeTheUpgradeIsStillRejected() throws IOException {
    Map<String, byte[]> copy = simulation.disk(id(3)).copy();
    assertThat(serves(upgrade(3))).isTrue();
    simulation.crash(id(1));
    upgrade(2);
    simulation.crash(id(3));
    simulation.disk(id(3)).restore(copy);
    CompletableFuture<Void> stopped = upgrade(3).stopped();
    simulation.runUntil(stopped::isDone, Duration.ofSeconds(10));
    assertThat(stopped.exceptionNow()).isInstanceOf(LostDirectoryException.class);
  }
}
