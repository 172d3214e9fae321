package dev.trimaran.raft.typed;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.World;
import dev.trimaran.raft.node.RaftCluster;
import dev.trimaran.raft.node.RaftException;
import dev.trimaran.raft.node.RaftNode;
import dev.trimaran.raft.node.RaftNodeConfig;
import dev.trimaran.raft.node.StateMachine;
import dev.trimaran.raft.node.model.NodeLimits;
import dev.trimaran.simulation.Simulation;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reservations of three seconds on simulated nodes whose clocks are wrong. */
class ClusterClockTest {

  private static final List<NodeId> NODES = List.of(new NodeId(1), new NodeId(2), new NodeId(3));
  private static final Duration HOUR = Duration.ofHours(1);

  /** Two IDs fill the table, and are known for five seconds. */
  private static final KnownIds.Limits IDS = new KnownIds.Limits(5_000, 200);

  private final Simulation simulation = new Simulation(1);
  private final MachineType<Seats, Seats.Command, Boolean> type = MachineType.of(Seats.class);
  private final RaftCluster<Replica<Seats, Seats.Command, Boolean>> cluster =
      RaftCluster.withMembership(
          RaftNodeConfig.of(NODES.getFirst(), 1, Set.copyOf(NODES)),
          simulation::world,
          () -> new Replica<>(type, (step, state, outcome) -> {}));
  private final Map<NodeId, Proposer<Seats.Command, Boolean>> proposers = new HashMap<>();

  private void start(List<NodeId> nodes) throws IOException {
    for (NodeId id : nodes) {
      RaftNode raft = cluster.start(id);
      World world = simulation.world(id);
      var replica = cluster.machine(id);
      var clock =
          new ClusterClock(
              world, raft, NodeLimits.DEFAULT, replica::timeMs, cluster.membership(id)::clocks);
      proposers.put(
          id,
          new Proposer<>(type, raft, clock, IDS, () -> CompletableFuture.completedFuture(type)));

      TimerLoop.start(world.loops(), replica, proposers.get(id));
    }
  }

  private StateMachine.Result reserve(NodeId node, String seat) {
    var outcome = requireNonNull(proposers.get(node)).propose(seat, new Seats.Reserve(seat, "ann"));
    assertThat(simulation.runUntil(outcome::isDone, Duration.ofMinutes(1))).isTrue();
    return outcome.join();
  }

  private void assertHeldForThreeSeconds(NodeId node) {
    simulation.run(Duration.ofMillis(2_700));
    assertThat(reserved(node)).as("the reservations before their time").isNotEmpty();
    simulation.run(Duration.ofMillis(1_000));
    assertThat(reserved(node)).as("the reservations after their time").isEmpty();
  }

  private Set<String> reserved(NodeId node) {
    return cluster.machine(node).query(seats -> seats.customers.keySet());
  }

  private long clockMs(NodeId node) {
    return simulation.world(node).clock().currentTimeMillis();
  }

  /** One of the nodes is the leader. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void aClockThatJumpsAheadFiresNoTimerEarly(int wrong) throws IOException {
    start(NODES);
    NodeId right = NODES.get((wrong + 1) % 3);
    reserve(right, "1A");
    simulation.clockJump(NODES.get(wrong), Duration.ofSeconds(62));
    reserve(NODES.get(wrong), "1B");
    assertHeldForThreeSeconds(right);
    assertThat(cluster.machine(right).timeMs()).isLessThanOrEqualTo(clockMs(right) + 100);
  }

  /** Neither of the two nodes can tell which of their clocks is right. */
  @ParameterizedTest
  @ValueSource(ints = {-1, 1})
  void writesNoTimeUntilAMajorityOfTheClocksAgrees(int hours) throws IOException {
    simulation.clockJump(NODES.get(1), HOUR.multipliedBy(hours));
    start(NODES.subList(0, 2));
    simulation.run(Duration.ofSeconds(5));
    for (NodeId node : NODES.subList(0, 2)) {
      assertThatThrownBy(() -> reserve(node, "1A"))
          .cause()
          .hasMessageContainingAll("the clocks of a majority", "synchronize")
          .isInstanceOfSatisfying(RaftException.class, e -> assertThat(e.definite()).isTrue());
      assertThat(cluster.machine(node).timeMs()).isZero();
    }

    start(NODES.subList(2, 3));
    reserve(NODES.get(1), "1A");
    assertHeldForThreeSeconds(NODES.get(1));
  }

  @Test
  void twoClocksThatAgreeSufficeWhileANodeIsDown() throws IOException {
    simulation.clockJump(NODES.get(1), Duration.ofSeconds(-30));
    start(NODES.subList(0, 2));
    simulation.run(Duration.ofSeconds(5));
    assertThat(reserve(NODES.get(0), "1A")).isInstanceOf(Outcome.Returned.class);
  }

  @Test
  void theLastKnownClockOfANodeThatIsDownOutvotesAClockThatFallsBehind() throws IOException {
    start(NODES);
    simulation.run(Duration.ofSeconds(5));
    cluster.kill(NODES.get(2));
    simulation.crash(NODES.get(2));
    simulation.clockJump(NODES.get(1), HOUR.negated());
    simulation.run(Duration.ofSeconds(5));
    reserve(NODES.get(1), "1A");
    assertHeldForThreeSeconds(NODES.get(0));
  }

  @Test
  void aClockThatIsBehindDoesNotShortenAReservation() throws IOException {
    simulation.clockJump(NODES.get(0), HOUR.negated());
    start(NODES);
    simulation.run(Duration.ofSeconds(5));
    reserve(NODES.get(0), "1A");
    assertThat(cluster.machine(NODES.get(0)).timeMs()).isGreaterThan(clockMs(NODES.get(1)) - 1_000);
    assertHeldForThreeSeconds(NODES.get(0));
  }

  @Test
  void timersRunAndIdsAgeWhileTheLogIsAhead() throws IOException {
    start(NODES);
    simulation.run(Duration.ofSeconds(5));
    NodeId node = NODES.getFirst();
    Duration error = Duration.ofSeconds(90);
    NODES.forEach(id -> simulation.clockJump(id, error));
    reserve(node, "1A");
    NODES.forEach(id -> simulation.clockJump(id, error.negated()));
    assertThat(cluster.machine(node).timeMs()).isGreaterThan(clockMs(node) + 80_000);

    reserve(node, "1B");
    assertThat(reserve(node, "1C")).isEqualTo(Outcome.Rejected.TOO_MANY_IDS);
    assertHeldForThreeSeconds(node);
    simulation.run(Duration.ofSeconds(3));
    assertThat(reserve(node, "1D")).isInstanceOf(Outcome.Returned.class);

    simulation.run(error.multipliedBy(10));
    reserve(node, "1E");
    assertThat(cluster.machine(node).timeMs()).isLessThanOrEqualTo(clockMs(node));
  }

  @Test
  void aNodeThatReachesNoPeerRejectsACommandDefinitely() throws IOException {
    start(NODES.subList(0, 1));
    assertThatThrownBy(() -> reserve(NODES.getFirst(), "1A"))
        .cause()
        .isInstanceOfSatisfying(RaftException.class, e -> assertThat(e.definite()).isTrue());
  }
}
