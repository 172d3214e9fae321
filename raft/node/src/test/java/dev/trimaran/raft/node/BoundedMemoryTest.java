package dev.trimaran.raft.node;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.memory.AccountedLoops;
import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.MemoryPlan;
import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.raft.core.engine.RaftCore;
import dev.trimaran.raft.core.model.Retention;
import dev.trimaran.raft.core.model.View;
import dev.trimaran.raft.node.model.NodeLimits;
import dev.trimaran.raft.node.wal.WalConfig;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A group stays within its node's memory account, whatever its snapshot policy says. */
class BoundedMemoryTest {

  private static final int WORK_BYTES = 400_000;
  private static final int COMMAND_BYTES = 9_000;

  private final SimulatedCluster cluster = new SimulatedCluster(11, 3);
  private final Map<NodeId, MemoryAccount> accounts = new TreeMap<>();
  private final Map<NodeId, DigestMachine> machines = new TreeMap<>();

  @ParameterizedTest
  @EnumSource
  void theLogStaysSmallUnderOverloadAndRejectedCommandsHaveNoEffect(Retention retention)
      throws IOException {
    cluster.config = cluster.config.withRetention(retention);
    startAll(WORK_BYTES);
    cluster.simulation.afterEveryEvent(
        () -> cluster.ids.forEach(id -> assertThat(logBytes(id)).isLessThan(2 * WORK_BYTES)));
    List<CompletableFuture<?>> writes = new ArrayList<>();
    for (int i = 0; i < 3000; i++) {
      writes.add(propose(cluster.ids.get(i % 3), COMMAND_BYTES));
      cluster.simulation.run(Duration.ofNanos(300_000));
    }
    cluster.run(6);

    var rejected = writes.stream().filter(CompletableFuture::isCompletedExceptionally).toList();
    assertThat(rejected).isNotEmpty().allSatisfy(BoundedMemoryTest::assertOverloaded);
    long accepted = writes.size() - rejected.size();
    assertThat(accepted * COMMAND_BYTES).isGreaterThan(3 * WORK_BYTES);
    for (NodeId id : cluster.ids) {
      assertThat(requireNonNull(machines.get(id)).count()).isEqualTo(accepted);
      assertThat(pool(id, Purpose.PROPOSALS).usedBytes()).isZero();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anUncompactedLogPreservesProposalOrderUnderBackpressure(boolean isAtLeader)
      throws IOException {
    cluster.config = cluster.config.withRetention(Retention.KEEP);
    NodeId leader = startAll(WORK_BYTES);
    NodeId origin = isAtLeader ? leader : cluster.other(leader);
    long before = cluster.node(leader).view().lastIndex();
    List<Integer> applied = new ArrayList<>();
    for (int i = 0; i < 50; i++) {
      int number = i;
      propose(origin, i % 2 == 0 ? COMMAND_BYTES : 100).thenRun(() -> applied.add(number));
      cluster.simulation.run(Duration.ofNanos(100_000));
    }
    cluster.await(() -> !applied.isEmpty());
    assertThat(cluster.node(leader).view().lastIndex() - before).isLessThan(50);
    cluster.run(6);

    assertThat(applied).hasSize(50).isSorted();
  }

  @Test
  void anIdleLogShrinksWhenOtherWorkNeedsTheMemory() throws IOException {
    NodeId leader = startAll(10 * WORK_BYTES);
    for (int i = 0; i < 70; i++) {
      write(leader, COMMAND_BYTES);
    }
    var snapshot = cluster.node(leader).takeSnapshot();
    cluster.await(snapshot::isDone);
    for (int i = 0; i < 40; i++) {
      write(leader, COMMAND_BYTES);
    }
    cluster.run(1);
    assertThat(logBytes(leader)).isGreaterThan(WORK_BYTES);

    pool(leader, Purpose.CACHE_CLIENTS).add(10 * WORK_BYTES);
    cluster.run(1);

    assertThat(logBytes(leader)).isLessThan(WORK_BYTES / 2);
  }

  @Test
  void aFullNodeRejectsALargeCommandButAcceptsASmallCommand() throws IOException {
    NodeId leader = startAll(WORK_BYTES / 2);
    cluster.ids.forEach(id -> pool(id, Purpose.CACHE_CLIENTS).add(WORK_BYTES));

    CompletableFuture<?> large = propose(leader, COMMAND_BYTES);

    assertOverloaded(large);
    assertThat(large.exceptionNow()).hasMessageContaining("memory for proposals");
    write(leader, 100);
  }

  @Test
  void aFollowerWithLessMemoryCatchesUpInSteps() throws IOException {
    NodeId leader = startAll(100 * WORK_BYTES);
    NodeId small = cluster.other(leader);
    cluster.crash(small);
    start(small, WORK_BYTES / 10);
    cluster.simulation.afterEveryEvent(
        () -> assertThat(logBytes(small)).isLessThan(4 * WORK_BYTES));
    for (int i = 0; i < 400; i++) {
      write(leader, COMMAND_BYTES);
    }

    cluster.await(() -> requireNonNull(machines.get(small)).count() == 400);
  }

  @Test
  @Tag("slow")
  void fullFollowersClaimMemoryForAVeryLargeEntryAndThenStoreIt() throws IOException {
    Duration timeout = Duration.ofSeconds(5);
    cluster.config =
        cluster
            .config
            .withRetention(Retention.KEEP)
            .withWal(new WalConfig(8 << 20, 16 << 10, 0, 0))
            .withLimits(new NodeLimits(6 << 20, 10, 10, 1000, 1000, 1000, timeout, timeout));
    NodeId leader = startAll(16 << 20);
    NodeId follower = cluster.other(leader);
    cluster.crash(cluster.other(leader, follower));
    MemoryPool clients = pool(follower, Purpose.CACHE_CLIENTS);
    assertThat(clients.tryReserve(clients.availableBytes())).isTrue();

    CompletableFuture<?> write = propose(leader, 5 << 20);

    cluster.await(() -> clients.excessBytes() > 0);
    assertThat(pool(follower, Purpose.RAFT).denials()).isPositive();
    cluster.await(write::isDone);
    assertThat(write).isCompleted();
  }

  private NodeId startAll(long workBytes) throws IOException {
    for (NodeId id : cluster.ids) {
      start(id, workBytes);
    }
    NodeId leader = cluster.leader();
    cluster.run(1);
    return leader;
  }

  private void start(NodeId id, long workBytes) throws IOException {
    accounts.put(id, new MemoryAccount(new MemoryPlan(workBytes, 0, 0, 0, workBytes, 0)));
    machines.put(id, new DigestMachine());
    var world = AccountedLoops.attach(cluster.simulation.world(id), accounts.get(id));
    cluster.nodes.put(
        id,
        RunningNode.start(
            world, cluster.config.withSelf(id), machines.get(id), RaftCore::new, Set.of()));
  }

  private CompletableFuture<?> propose(NodeId at, int bytes) {
    return cluster.node(at).propose(new byte[bytes]);
  }

  private void write(NodeId at, int bytes) {
    CompletableFuture<?> write = propose(at, bytes);
    cluster.await(write::isDone);
    assertThat(write).isCompleted();
  }

  /** Measures the core's log, independently of the account. */
  private long logBytes(NodeId id) {
    View view = cluster.node(id).view();
    return (view.lastIndex() + 1 - view.firstIndex()) * COMMAND_BYTES;
  }

  private MemoryPool pool(NodeId id, Purpose purpose) {
    return requireNonNull(accounts.get(id)).pool(purpose);
  }

  private static void assertOverloaded(CompletableFuture<?> write) {
    assertThat(((RaftException) write.exceptionNow()).reason())
        .isEqualTo(RaftException.Reason.OVERLOADED);
  }
}
