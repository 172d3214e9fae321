package dev.trimaran.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Loops;
import dev.trimaran.base.port.Poller;
import dev.trimaran.base.port.World;
import dev.trimaran.simulation.Simulation;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A backlog of committed entries costs the state machine few batches. */
class MergedBatchesTest {

  private static final class Batches implements StateMachine {
    final List<Integer> applied = new ArrayList<>();
    int count;

    @Override
    public Result apply(long index, long term, byte[] command) {
      applied.add((int) command[0]);
      return () -> command;
    }

    @Override
    public void batchApplied(long index) {
      count++;
    }

    @Override
    public Result decodeResult(byte[] encoded) {
      return () -> encoded;
    }

    @Override
    public Snapshot snapshot() {
      throw new AssertionError("the test is too short for a snapshot");
    }

    @Override
    public void restore(InputStream snapshot) {
      throw new AssertionError("the test is too short for a snapshot");
    }
  }

  private final Simulation simulation = new Simulation(1);
  private final List<Loops.Loop> appliers = new ArrayList<>();
  private boolean areAppliersBusy;

  private World world(NodeId id) {
    World world = simulation.world(id);
    Loops loops =
        (name, poller, onFailure) -> {
          if (!name.equals("apply")) {
            return world.loops().start(name, poller, onFailure);
          }
          Poller gated = now -> areAppliersBusy ? Poller.IDLE : poller.poll(now);
          appliers.add(world.loops().start(name, gated, onFailure));
          return appliers.getLast();
        };
    return new World(world.clock(), world.randomness(), world.disk(), world.network(), loops);
  }

  @Test
  void entriesThatCommitWhileTheApplierIsBusyFormOneBatch() throws IOException {
    Set<NodeId> ids = Set.of(new NodeId(1), new NodeId(2), new NodeId(3));
    var cluster =
        new RaftCluster<>(RaftNodeConfig.of(new NodeId(1), 7, ids), this::world, Batches::new);
    cluster.startAll();
    simulation.run(Duration.ofSeconds(10));
    NodeId leader = cluster.leader().orElseThrow();
    Batches machine = cluster.machine(leader);
    machine.count = 0;

    areAppliersBusy = true;
    for (byte command = 0; command < 20; command++) {
      cluster.node(leader).propose(new byte[] {command});
      simulation.run(Duration.ofMillis(50));
    }
    areAppliersBusy = false;
    appliers.forEach(Loops.Loop::wake);
    simulation.run(Duration.ofSeconds(1));

    assertThat(machine.applied).isEqualTo(IntStream.range(0, 20).boxed().toList());
    assertThat(machine.count).isEqualTo(1);
    assertThat(simulation.failures().all()).isEmpty();
  }
}
