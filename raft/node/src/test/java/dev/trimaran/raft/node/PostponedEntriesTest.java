package dev.trimaran.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.simulation.Simulation;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A state machine limits and postpones its batches with {@link StateMachine#prepare}. */
class PostponedEntriesTest {

  private static final class Gated implements StateMachine {
    final List<Integer> applied = new ArrayList<>();
    boolean isOpen = true;
    Runnable retry = () -> {};
    Runnable onApply = () -> {};
    long prepared;

    @Override
    public int prepare(List<Entry> entries, Runnable newRetry) {
      retry = newRetry;
      int count = isOpen ? Math.min(2, entries.size()) : 0;
      prepared = entries.getFirst().index() + count - 1;
      return count;
    }

    @Override
    public Result apply(long index, long term, byte[] command) {
      assertThat(index).isLessThanOrEqualTo(prepared);
      applied.add((int) command[0]);
      onApply.run();
      return () -> command;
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

  private RaftCluster<Gated> start(int nodes) throws IOException {
    List<NodeId> ids = LongStream.rangeClosed(1, nodes).mapToObj(NodeId::new).toList();
    var cluster =
        new RaftCluster<>(
            RaftNodeConfig.of(ids.getFirst(), 7, Set.copyOf(ids)), simulation::world, Gated::new);
    cluster.startAll();
    simulation.run(Duration.ofSeconds(10));
    return cluster;
  }

  @Test
  void aStopDoesNotWaitForABacklog() throws IOException {
    RaftCluster<Gated> cluster = start(1);
    NodeId leader = cluster.leader().orElseThrow();
    RaftNode node = cluster.node(leader);
    Gated machine = cluster.machine(leader);
    machine.isOpen = false;
    for (byte command = 0; command < 100; command++) {
      node.propose(new byte[] {command});
    }
    simulation.run(Duration.ofSeconds(1));

    machine.onApply = () -> node.fail(new IOException("the disk has failed"));
    machine.isOpen = true;
    machine.retry.run();
    simulation.run(Duration.ofSeconds(1));
    assertThat(node.stopped()).isCompletedExceptionally();
    assertThat(machine.applied).hasSizeBetween(1, 50);
  }

  @ParameterizedTest(name = "{0} nodes")
  @ValueSource(ints = {1, 3})
  void postponedEntriesDelayReadsButNoHeartbeatAndKeepTheirOrder(int nodes) throws IOException {
    RaftCluster<Gated> cluster = start(nodes);
    NodeId leader = cluster.leader().orElseThrow();
    RaftNode node = cluster.node(leader);
    Gated machine = cluster.machine(leader);
    long term = node.view().term();

    machine.isOpen = false;
    for (byte command = 0; command < 6; command++) {
      node.propose(new byte[] {command});
      simulation.run(Duration.ofMillis(command % 3 == 2 ? 100 : 0));
    }
    var read = node.readIndex();
    simulation.run(Duration.ofSeconds(3));
    assertThat(machine.applied).isEmpty();
    assertThat(read).isNotDone();
    assertThat(node.view().term()).isEqualTo(term);

    machine.isOpen = true;
    machine.retry.run();
    simulation.run(Duration.ofMillis(1));
    assertThat(machine.applied).containsExactly(0, 1, 2, 3, 4, 5);
    assertThat(read).isCompleted();
    assertThat(simulation.failures().all()).isEmpty();
  }
}
