package dev.trimaran.raft.kv.api;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Clock;
import dev.trimaran.raft.client.etcd.LeaseCheckpointRequest;
import dev.trimaran.raft.client.etcd.LeaseGrantRequest;
import dev.trimaran.raft.client.etcd.LeaseTimeToLiveRequest;
import dev.trimaran.raft.client.etcd.LeaseTimeToLiveResponse;
import dev.trimaran.raft.kv.api.call.Authorizer;
import dev.trimaran.raft.kv.api.call.Headers;
import dev.trimaran.raft.kv.api.call.Proposer;
import dev.trimaran.raft.kv.api.call.ServiceContext;
import dev.trimaran.raft.kv.api.config.ApiLimits;
import dev.trimaran.raft.kv.api.lease.LeaderLeases;
import dev.trimaran.raft.kv.api.members.EtcdMembers;
import dev.trimaran.raft.kv.api.reply.CallMemory;
import dev.trimaran.raft.kv.lease.LeaseTable;
import dev.trimaran.raft.kv.machine.KvCommand;
import dev.trimaran.raft.kv.machine.KvLimits;
import dev.trimaran.raft.kv.machine.KvMachine;
import dev.trimaran.raft.kv.machine.KvReader;
import dev.trimaran.raft.node.RaftCluster;
import dev.trimaran.raft.node.RaftNode;
import dev.trimaran.raft.node.RaftNodeConfig;
import dev.trimaran.raft.node.membership.rules.ListChanges;
import dev.trimaran.raft.node.model.ClusterMember;
import dev.trimaran.raft.node.model.MemberList;
import dev.trimaran.simulation.DiskSettings;
import dev.trimaran.simulation.LinkSettings;
import dev.trimaran.simulation.SeedRunner;
import dev.trimaran.simulation.Simulation;
import dev.trimaran.testsupport.Seeds;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs the lease timers of three nodes under frequent elections and jumps of the wall clocks. A
 * lease must last for its TTL after each acknowledged renewal, and an abandoned lease must expire.
 */
@Tag("seeded")
class LeaseSimulationTest {

  private static final List<NodeId> IDS = List.of(new NodeId(1), new NodeId(2), new NodeId(3));
  private static final Duration SOON = Duration.ofSeconds(30);
  private static final int TTL_SECONDS = 10;
  private static final long ABANDONED = 1;
  private static final int LEASES = 30;

  @Test
  @Tag("slow")
  void anAbandonedLeaseExpiresAndNoLeaseEndsEarly() {
    var renewals = new AtomicInteger();
    SeedRunner.run(
        Seeds.first(),
        Seeds.count(4),
        simulation -> {
          var run = new Run(simulation, ListChanges.RELEASE);
          for (int round = 0; round < 25; round++) {
            run.disturb();
          }
          assertThat(run.exists(ABANDONED)).as("the abandoned lease exists").isFalse();
          renewals.addAndGet(run.renewals);
        });
    // In a single run, the failures may interrupt every renewal until all leases have expired.
    if (Seeds.count(4) > 1) {
      assertThat(renewals).as("acknowledged renewals").hasPositiveValue();
    }
  }

  @Test
  void noEarlyCheckpointIsWrittenWhileAMemberRunsAnOlderRelease() {
    var run = new Run(new Simulation(1), 3);
    run.restart(run.leader());
    NodeId leader = run.leader();
    run.simulation.run(Duration.ofSeconds(5));
    assertThat(run.cluster.machine(leader).reader().leases())
        .hasSize(LEASES)
        .allMatch(lease -> lease.remainingSeconds() == 0);
    run.simulation.run(Duration.ofSeconds(7));
    assertThat(run.exists(ABANDONED)).isFalse();
  }

  @Test
  void aCheckpointFromAnEarlierTermHasNoEffect() {
    var machine = new KvMachine(new KvLimits(1 << 30, 100, 3));
    machine.apply(1, 1, grant(1));
    var request = LeaseCheckpointRequest.newBuilder();
    request.addCheckpointsBuilder().setRemainingTTL(2);
    request.addCheckpointsBuilder().setID(1).setRemainingTTL(4);
    machine.apply(2, 3, KvCommand.leaseCheckpoint(request.build()));
    assertThat(machine.reader().lease(1)).isEqualTo(new LeaseTable.Lease(1, TTL_SECONDS, 0));
    request.getCheckpointsBuilder(0).setRemainingTTL(3);
    machine.apply(3, 3, KvCommand.leaseCheckpoint(request.build()));
    assertThat(machine.reader().lease(1)).isEqualTo(new LeaseTable.Lease(1, TTL_SECONDS, 4));
  }

  private static byte[] grant(long id) {
    return KvCommand.leaseGrant(
        LeaseGrantRequest.newBuilder().setID(id).setTTL(TTL_SECONDS).build());
  }

  private static final class Run {
    final Simulation simulation;
    final RaftCluster<KvMachine> cluster;
    private final MemberList members;
    private final Map<NodeId, LeaderLeases> timers = new TreeMap<>();

    /** The time until which each lease has been promised to a client. */
    private final Map<Long, Long> promisedNanos = new TreeMap<>();

    /** The time at which a node first removed each lease. */
    private final Map<Long, Long> endedNanos = new TreeMap<>();

    int renewals;

    /** Starts a cluster in which the last member reports the given protocol release. */
    Run(Simulation simulation, int lastRelease) {
      this.simulation = simulation;
      members =
          new MemberList(
              1,
              1,
              List.of(
                  member(1, ListChanges.RELEASE),
                  member(2, ListChanges.RELEASE),
                  member(3, lastRelease)),
              List.of());
      cluster =
          RaftCluster.withMembership(
              RaftNodeConfig.of(IDS.getFirst(), 1, Set.copyOf(IDS)),
              simulation::world,
              () -> new KvMachine(new KvLimits(1 << 30, 100, 3)));
      IDS.forEach(this::start);
      RaftNode leader = cluster.node(leader());
      for (long id = 1; id <= LEASES; id++) {
        promise(id, simulation.nowNanos());
        assertThat(simulation.runUntil(leader.propose(grant(id))::isDone, SOON)).isTrue();
      }
      tick();
    }

    private static ClusterMember member(int id, int release) {
      return new ClusterMember(
          new NodeId(id),
          "n" + id,
          List.of("n:" + id),
          ClusterMember.State.VOTER,
          release,
          Set.of(),
          null);
    }

    private void start(NodeId id) {
      RaftNode node;
      try {
        node = cluster.start(id);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      KvMachine machine = cluster.machine(id);
      KvReader reader = machine.reader();
      Clock clock = simulation.world(id).clock();
      var services =
          new ServiceContext(
              node,
              reader,
              new Headers(1, id, node),
              new Proposer(node, ApiLimits.DEFAULT),
              ApiLimits.DEFAULT,
              new EtcdMembers(cluster.membership(id), id, reader),
              new Authorizer(node, reader),
              new CallMemory(machine.memory(), reader, clock));
      var leases = new LeaderLeases(services, clock, () -> members);
      machine
          .leases()
          .setListener(
              new LeaseTable.Listener() {
                @Override
                public void granted(LeaseTable.Lease lease) {
                  leases.granted(lease);
                }

                @Override
                public void removed(long lease) {
                  leases.removed(lease);
                  endedNanos.putIfAbsent(lease, simulation.nowNanos());
                }
              });
      node.onRoleChange(leases::roleChanged);
      timers.put(id, leases);
    }

    private void tick() {
      timers.values().forEach(LeaderLeases::tick);
      simulation.at(Duration.ofMillis(200), this::tick);
    }

    /** Lets a leader serve for much less than a TTL, and then replaces it. */
    void disturb() {
      NodeId leader = leader();
      simulation.network().settings(LinkSettings.CALM.withDelay(100_000, 1_000_000L << random(7)));
      DiskSettings disks = DiskSettings.HEALTHY.slower(1 + random(100));
      IDS.forEach(id -> simulation.disk(id).settings(disks));
      simulation.faults().inject(() -> simulation.randomClockJump(IDS.get(random(3))));
      simulation.run(Duration.ofMillis(900 + random(3000)));
      // Renewals just before the failure race with the checkpoints and their removal.
      for (long id = ABANDONED + 1; id <= LEASES; id++) {
        if (random(3) == 0) {
          renew(leader, id);
        }
      }
      simulation.run(Duration.ofMillis(random(1 << random(10))));
      int fault = random(3);
      if (fault == 0) {
        restart(leader);
      } else if (fault == 1) {
        IDS.forEach(this::restart);
      } else {
        simulation.network().isolate(leader);
        simulation.run(Duration.ofMillis(2500));
        simulation.network().heal();
      }
      assertThat(simulation.failures().all()).isEmpty();
      endedNanos.forEach((id, ended) ->
          assertThat(ended)
              .as("the end of lease %d", id)
              .isGreaterThanOrEqualTo(promisedNanos.getOrDefault(id, 0L)));
      checkCheckpoints();
    }

    /** An early end needs many coincidences, so this also checks its cause. */
    private void checkCheckpoints() {
      NodeId leader = leader();
      assertThat(simulation.runUntil(cluster.node(leader).readIndex()::isDone, SOON)).isTrue();
      long now = simulation.nowNanos();
      for (LeaseTable.Lease lease : cluster.machine(leader).reader().leases()) {
        if (lease.remainingSeconds() > 0) {
          assertThat(now + Duration.ofSeconds(lease.remainingSeconds()).toNanos())
              .as("the end according to the checkpoint of %s", lease)
              .isGreaterThanOrEqualTo(promisedNanos.getOrDefault(lease.id(), 0L));
        }
      }
    }

    private void renew(NodeId node, long id) {
      long sentNanos = simulation.nowNanos();
      byte[] request = LeaseTimeToLiveRequest.newBuilder().setID(id).build().toByteArray();
      byte[] query = ByteBuffer.allocate(1 + request.length).put((byte) 1).put(request).array();
      requireNonNull(timers.get(node))
          .answer(node, query)
          .thenAccept(answer -> {
            if (ttl(answer) > 0) {
              renewals++;
              promise(id, sentNanos);
            }
          });
    }

    private static long ttl(byte[] answer) {
      try {
        return LeaseTimeToLiveResponse.parseFrom(Arrays.copyOfRange(answer, 1, answer.length))
            .getTTL();
      } catch (InvalidProtocolBufferException e) {
        throw new UncheckedIOException(e);
      }
    }

    private void promise(long id, long sentNanos) {
      promisedNanos.merge(id, sentNanos + Duration.ofSeconds(TTL_SECONDS).toNanos(), Math::max);
    }

    void restart(NodeId id) {
      cluster.kill(id);
      simulation.crash(id);
      start(id);
    }

    boolean exists(long id) {
      return !endedNanos.containsKey(id);
    }

    NodeId leader() {
      assertThat(simulation.runUntil(() -> cluster.leader().isPresent(), SOON)).isTrue();
      return cluster.leader().orElseThrow();
    }

    private int random(int bound) {
      return simulation.randomness().nextInt(bound);
    }
  }
}
