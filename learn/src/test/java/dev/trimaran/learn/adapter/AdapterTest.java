package dev.trimaran.learn.adapter;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.events.toolkit.snapshot.Snapshot;
import dev.trimaran.learn.solutions.MyRaft;
import dev.trimaran.raft.core.engine.RaftCore;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.RaftLimits;
import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.node.ConsensusFactory;
import dev.trimaran.raft.node.RaftNode;
import dev.trimaran.raft.node.RaftNodeConfig;
import dev.trimaran.raft.node.StateMachine;
import dev.trimaran.raft.node.model.NodeLimits;
import dev.trimaran.raft.node.model.SnapshotPolicy;
import dev.trimaran.raft.node.wal.WalConfig;
import dev.trimaran.simulation.Simulation;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the real node with its log and snapshot files on simulated ports, which the grader's own
 * cluster does not cover. The bits of {@code learners} say which of three nodes run the learner's
 * Raft.
 */
class AdapterTest {

  private static final List<NodeId> IDS = List.of(new NodeId(1), new NodeId(2), new NodeId(3));
  private static final NodeId FIRST = IDS.getFirst();

  private static final NodeLimits LIMITS =
      new NodeLimits(
          4096, 1000, 1000, 5000, 1000, 4096, Duration.ofSeconds(5), Duration.ofSeconds(2));

  /** Records every command, to detect loss, duplication and reordering. */
  private static final class Lines implements StateMachine {
    final StringBuilder text = new StringBuilder();
    int restores;

    @Override
    public Result apply(long index, long term, byte[] command) {
      text.append(new String(command, UTF_8));
      return () -> new byte[0];
    }

    @Override
    public Result decodeResult(byte[] encoded) {
      return () -> encoded;
    }

    @Override
    public Snapshot snapshot() {
      var rest = new ArrayDeque<>(List.of(text.toString().getBytes(UTF_8), new byte[0]));
      return new Snapshot() {
        @Override
        public byte[] next() {
          return rest.remove();
        }

        @Override
        public void close() {
          rest.clear();
        }
      };
    }

    @Override
    public void restore(InputStream snapshot) throws IOException {
      text.replace(0, text.length(), new String(snapshot.readAllBytes(), UTF_8));
      restores++;
    }
  }

  private final Simulation simulation = new Simulation(1);
  private final Map<NodeId, RaftNode> nodes = new TreeMap<>();
  private final Map<NodeId, Lines> machines = new TreeMap<>();
  private final StringBuilder acknowledged = new StringBuilder();
  private int learners;

  private void start(NodeId id, boolean rejoin) throws IOException {
    boolean learner = (learners >> (id.value() - 1) & 1) == 1;
    var config =
        RaftNodeConfig.of(id, 7, Set.copyOf(IDS))
            .withRaft(Duration.ofMillis(20), new RaftLimits(50, 5, 2000, 16, 8, 8000, 1 << 20, 64))
            .withLimits(LIMITS)
            .withWal(new WalConfig(64 << 10, 16 << 10, 1, 0))
            .withSnapshots(new SnapshotPolicy(20, Long.MAX_VALUE, 5))
            .withRejoin(rejoin);
    var machine = new Lines();
    ConsensusFactory consensus = learner ? new LabConsensus(MyRaft::new) : RaftCore::new;
    nodes.put(id, RaftNode.start(simulation.world(id), config, machine, consensus));
    machines.put(id, machine);
  }

  private void startLedByFirst(int mask) throws IOException {
    learners = mask;
    for (NodeId id : IDS) {
      start(id, false);
    }
    write(FIRST, 1);
    for (int tries = 0; tries < 20 && node(FIRST).view().role() != Role.LEADER; tries++) {
      NodeId leader = requireNonNull(node(FIRST).view().leader());
      simulation.network().isolate(leader);
      simulation.run(Duration.ofSeconds(5));
      simulation.network().heal();
      write(FIRST, 1);
      expectEverything();
    }
    assertThat(node(FIRST).view().role()).isEqualTo(Role.LEADER);
  }

  private RaftNode node(NodeId id) {
    return requireNonNull(nodes.get(id));
  }

  private void await(BooleanSupplier condition) {
    boolean held = simulation.runUntil(condition, Duration.ofSeconds(60));
    assertThat(simulation.failures().all()).isEmpty();
    assertThat(held).isTrue();
  }

  private void finish(CompletableFuture<?> call) {
    await(call::isDone);
    assertThat(call).isCompleted();
  }

  private void write(NodeId at, int commands) {
    for (int i = 0; i < commands; i++) {
      String command = acknowledged.length() + ";";
      finish(node(at).propose(command.getBytes(UTF_8)));
      acknowledged.append(command);
    }
  }

  /** A linearizable read on each node sees every acknowledged write. */
  private void expectEverything() {
    simulation.run(Duration.ofSeconds(10));
    machines.forEach((id, machine) -> {
      finish(node(id).readIndex());
      assertThat(machine.text).hasToString(acknowledged.toString());
    });
  }

  @ParameterizedTest
  @ValueSource(ints = {0b001, 0b100, 0b111})
  void aNodeThatIsFarBehindGetsASnapshot(int mask) throws IOException {
    startLedByFirst(mask);
    simulation.network().isolate(IDS.getLast());
    write(IDS.get(1), 100);
    simulation.run(Duration.ofSeconds(10));
    simulation.network().heal();
    expectEverything();
    assertThat(requireNonNull(machines.get(IDS.getLast())).restores).isPositive();
    assertThat(node(FIRST).view().role()).as("pre-vote keeps the leader").isEqualTo(Role.LEADER);

    IDS.forEach(simulation::crash);
    for (NodeId id : IDS) {
      start(id, false);
    }
    write(IDS.getLast(), 5);
    expectEverything();
  }

  @ParameterizedTest
  @ValueSource(ints = {0b001, 0b100, 0b111})
  void aVoterThatLostItsDiskRecoversAndCountsTowardAQuorum(int mask) throws IOException {
    startLedByFirst(mask);
    write(FIRST, 50);
    simulation.crash(IDS.getLast());
    simulation.disk(IDS.getLast()).wipe();
    start(IDS.getLast(), true);
    expectEverything();
    simulation.network().isolate(IDS.get(1));
    write(FIRST, 5);
    simulation.network().heal();
    expectEverything();
  }

  @Test
  void aPartitionedLeaderFailsReadsAndStepsDown() throws IOException {
    startLedByFirst(0b001);
    simulation.network().isolate(FIRST);
    CompletableFuture<Long> read = node(FIRST).readIndex();
    await(read::isDone);
    assertThat(read).isCompletedExceptionally();
    await(() -> node(FIRST).view().role() != Role.LEADER);
  }

  @Test
  void aLeaderRunningStudentCodeRejectsAMembershipChange() throws IOException {
    startLedByFirst(0b001);
    var change = node(FIRST).changeMembers(node(FIRST).view(), Configuration.of(Set.of(FIRST)));
    await(change::isDone);
    assertThat(change.exceptionNow()).hasMessageContaining("cannot change its members");
    write(FIRST, 1);
  }

  @Test
  void aFollowerRunningStudentCodeStopsOnAMembershipChange() throws IOException {
    startLedByFirst(0b100);
    var target = new Configuration(Set.copyOf(IDS), Set.of(), Set.of(new NodeId(4)));
    var change = node(FIRST).changeMembers(node(FIRST).view(), target);
    var stopped = node(IDS.getLast()).stopped();
    assertThat(
            simulation.runUntil(() -> stopped.isDone() && change.isDone(), Duration.ofSeconds(5)))
        .isTrue();
    assertThat(stopped.exceptionNow()).hasMessageContaining("cannot change its members");
  }
}
