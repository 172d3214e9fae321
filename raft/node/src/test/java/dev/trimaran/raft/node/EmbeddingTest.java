package dev.trimaran.raft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Loops;
import dev.trimaran.base.port.World;
import dev.trimaran.raft.core.model.RaftLimits;
import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.core.model.View;
import dev.trimaran.raft.node.model.NodeLimits;
import dev.trimaran.simulation.Simulation;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Calls of the library at unusual times and with extreme arguments. */
class EmbeddingTest {

  private static final NodeId ONE = new NodeId(1);

  @Test
  void aLateListenerGetsTheCurrentRoleAndThenEveryChange() {
    SimulatedCluster cluster = new SimulatedCluster(1, 3).startAll();
    NodeId leader = cluster.leader();
    cluster.put(leader, "settled");
    List<View> heard = new ArrayList<>();
    cluster.node(leader).onRoleChange(heard::add);
    cluster.simulation.run(Duration.ofSeconds(5));
    assertThat(heard).extracting(View::role).containsExactly(Role.LEADER);

    NodeId next = leader.equals(ONE) ? new NodeId(2) : ONE;
    var _ = cluster.node(leader).transferLeadership(next);
    cluster.await(() -> next.equals(heard.getLast().leader()));
  }

  @Test
  void aStoppedNodeDoesNotReportItsLastRole() {
    SimulatedCluster cluster = new SimulatedCluster(1, 1).startAll();
    RunningNode node = cluster.node(cluster.leader());
    List<View> heard = new ArrayList<>();
    node.abort();
    node.onRoleChange(heard::add);
    cluster.await(() -> node.stopped().isDone());
    assertThat(heard).isEmpty();
  }

  static List<Duration> longDurations() {
    return List.of(
        ChronoUnit.FOREVER.getDuration(),
        Duration.ofMillis(Long.MAX_VALUE),
        Duration.ofNanos(Long.MAX_VALUE));
  }

  @ParameterizedTest
  @MethodSource("longDurations")
  void aVeryLongTimeoutMeansNoTimeout(Duration timeout) {
    SimulatedCluster cluster = new SimulatedCluster(1, 3);
    cluster.config =
        cluster.config.withLimits(
            new NodeLimits(1000, 10, 10, 1000, 1000, 1000, timeout, Duration.ofSeconds(2)));
    RunningNode node = cluster.startAll().node(ONE);
    node.onAsk((from, question) -> CompletableFuture.completedFuture(question));
    List<CompletableFuture<?>> calls =
        List.of(node.propose(new byte[1]), node.readIndex(), node.ask(ONE, new byte[1], timeout));
    assertThat(
            cluster.simulation.runUntil(
                () -> calls.stream().allMatch(CompletableFuture::isDone), timeout))
        .isTrue();
    assertThat(calls).noneMatch(CompletableFuture::isCompletedExceptionally);
    node.shutdown();
    cluster.await(() -> node.stopped().isDone());
    assertThat(node.stopped()).isCompleted();
  }

  @Test
  void aVeryLongElectionTimeoutStartsNoElection() {
    SimulatedCluster cluster = new SimulatedCluster(1, 3).startAll();
    cluster.put(cluster.leader(), "every node has joined");
    cluster.simulation.run(Duration.ofSeconds(3));
    cluster.ids.forEach(cluster::kill);
    var limits = new RaftLimits(Integer.MAX_VALUE, 5, 1000, 10, 10, 10_000, 10_000, 1000);
    cluster.config = cluster.config.withRaft(Duration.ofMillis(20), limits);
    cluster.startAll().simulation.run(Duration.ofSeconds(3));
    assertThat(cluster.nodes.values()).allMatch(node -> node.view().role() == Role.FOLLOWER);
  }

  @Test
  void openingGroupsOnANetworkInUseFailsWithoutLeakingALoop() {
    World world = new Simulation(1).world(ONE);
    var _ = RaftGroups.open(world, ChronoUnit.FOREVER.getDuration());
    AtomicInteger running = new AtomicInteger();
    Loops counted =
        (name, poller, onFailure) -> {
          running.incrementAndGet();
          return new Loops.Loop() {
            @Override
            public void wake() {}

            @Override
            public void stop() {
              running.decrementAndGet();
            }
          };
        };
    World same =
        new World(world.clock(), world.randomness(), world.disk(), world.network(), counted);
    assertThatThrownBy(() -> RaftGroups.open(same)).isInstanceOf(IllegalArgumentException.class);
    assertThat(running).hasValue(0);
  }
}
