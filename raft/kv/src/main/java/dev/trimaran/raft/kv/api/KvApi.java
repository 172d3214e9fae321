package dev.trimaran.raft.kv.api;

import dev.trimaran.base.port.Clock;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.raft.client.etcd.CompactionRequest;
import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.kv.api.admin.ClusterService;
import dev.trimaran.raft.kv.api.admin.MaintenanceService;
import dev.trimaran.raft.kv.api.auth.AuthLayer;
import dev.trimaran.raft.kv.api.call.Authorizer;
import dev.trimaran.raft.kv.api.call.Headers;
import dev.trimaran.raft.kv.api.call.LeaderGuard;
import dev.trimaran.raft.kv.api.call.LeaderMonitor;
import dev.trimaran.raft.kv.api.call.Proposer;
import dev.trimaran.raft.kv.api.call.ServiceContext;
import dev.trimaran.raft.kv.api.config.ApiLimits;
import dev.trimaran.raft.kv.api.config.HistoryRetention;
import dev.trimaran.raft.kv.api.config.KvApiConfig;
import dev.trimaran.raft.kv.api.keys.KvService;
import dev.trimaran.raft.kv.api.lease.LeaderLeases;
import dev.trimaran.raft.kv.api.lease.LeaseService;
import dev.trimaran.raft.kv.api.lock.BlockingCall;
import dev.trimaran.raft.kv.api.lock.ElectionService;
import dev.trimaran.raft.kv.api.lock.LocalClient;
import dev.trimaran.raft.kv.api.lock.LockService;
import dev.trimaran.raft.kv.api.members.EtcdMembers;
import dev.trimaran.raft.kv.api.members.FoundingDefaults;
import dev.trimaran.raft.kv.api.members.LearnerGuard;
import dev.trimaran.raft.kv.api.quota.AutoCompaction;
import dev.trimaran.raft.kv.api.quota.PhysicalCompaction;
import dev.trimaran.raft.kv.api.quota.Quota;
import dev.trimaran.raft.kv.api.reply.CallMemory;
import dev.trimaran.raft.kv.api.reply.ReplyMemory;
import dev.trimaran.raft.kv.api.watch.WatchService;
import dev.trimaran.raft.kv.machine.KvCommand;
import dev.trimaran.raft.kv.machine.KvMachine;
import dev.trimaran.raft.kv.machine.KvReader;
import dev.trimaran.raft.kv.watch.WatchHub;
import dev.trimaran.raft.node.RaftNode;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The etcd v3 API of one node: its gRPC services, and the timer that drives lease expiry and
 * progress notifications.
 */
public final class KvApi implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(KvApi.class);
  private static final long TICK_MS = 200;

  /** The number of changes that lagging watches read before other threads get the hub's lock. */
  private static final int CHANGES_PER_SLICE = 1_000;

  private final List<ServerServiceDefinition> definitions;
  private final EtcdMembers members;
  private final WatchService watches;
  private final CallMemory memory;
  private final WatchHub hub;
  private final AuthLayer auth;
  private final List<Supplier<String>> statusChecks = new CopyOnWriteArrayList<>();
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().name("kv-clock").daemon().factory());

  /** Creates the services and starts the timer. */
  public KvApi(
      RaftNode node, KvMachine machine, Clock clock, Randomness randomness, KvApiConfig config) {
    ApiLimits limits = config.limits();
    Headers headers = new Headers(config.clusterId(), config.self(), node);
    members = new EtcdMembers(config.membership(), config.self(), machine.reader());
    KvReader reader = machine.reader();
    Proposer proposer = new Proposer(node, limits);
    memory = new CallMemory(machine.memory(), reader, clock);
    ServiceContext services =
        new ServiceContext(
            node, reader, headers, proposer, limits, members, new Authorizer(node, reader), memory);
    Quota quota = new Quota(services);
    auth = new AuthLayer(services, quota, config, clock);
    statusChecks.add(auth::catchUpReason);
    hub = machine.watches();
    hub.onCatchUpWanted(new BackgroundTask(() -> hub.catchUp(CHANGES_PER_SLICE))::wake);
    LeaderMonitor leader = new LeaderMonitor(node, limits, clock.nanoTime());
    LeaderLeases leases = new LeaderLeases(services, clock, config.membership()::list);
    machine.leases().setListener(leases);
    node.onRoleChange(leases::roleChanged);
    node.onAsk(leases::answer);
    watches = new WatchService(services, hub, leader, clock);
    PhysicalCompaction physicalCompaction = new PhysicalCompaction(services);
    LeaderGuard guard = new LeaderGuard(leader);
    ReplyMemory replies = new ReplyMemory(memory);
    KvService kv = new KvService(services, quota, physicalCompaction);
    LeaseService leaseService = new LeaseService(services, leases, quota, leader, randomness);
    LocalClient store = new LocalClient(kv, leaseService);
    BlockingCall.Starter calls =
        new BlockingCall.Starter(hub, leader, services.authorizer(), memory);
    LearnerGuard learner = new LearnerGuard(members);

    definitions =
        Stream.of(
                kv,
                watches,
                leaseService,
                new ClusterService(services, config.membership()),
                new MaintenanceService(services, config.version(), statusChecks),
                auth.service(),
                new LockService(store, calls),
                new ElectionService(store, calls))
            .map(service -> auth.guard(service.bindService()))
            .map(service -> ServerInterceptors.intercept(service, guard, replies, learner))
            .toList();
    scheduleEvery(
        TICK_MS,
        leases::tick,
        auth::tick,
        physicalCompaction::tick,
        quota::tick,
        memory::tick,
        machine::expireResults,
        watches::tick,
        () -> leader.tick(clock.nanoTime()),
        autoCompaction(services, config.retention(), quota, clock));
    if (limits.progressInterval().toMillis() < TICK_MS) {
      scheduleEvery(limits.progressInterval().toMillis(), watches::tick);
    }
  }

  private static Runnable autoCompaction(
      ServiceContext services, HistoryRetention retention, Quota quota, Clock clock) {
    KvReader reader = services.reader();
    AutoCompaction compaction = new AutoCompaction(retention, clock.nanoTime());
    boolean followsCluster = retention instanceof HistoryRetention.ClusterDefault;
    Quota.Recovery configured =
        compaction.isBounded()
            ? Quota.Recovery.FREE_SPACE_OR_UNKNOWN_CAUSE
            : Quota.Recovery.RAISED_QUOTA;
    return () -> {
      if (followsCluster && !FoundingDefaults.compactsWithinQuota(reader)) {
        quota.recover(Quota.Recovery.RAISED_QUOTA);
      } else {
        // A burst of writes can reach the quota before a compaction.
        boolean freesSpace = quota.recover(followsCluster ? Quota.Recovery.FREE_SPACE : configured);
        compact(services, compaction, quota.usedBytes(), freesSpace, clock.nanoTime());
      }
    };
  }

  private static void compact(
      ServiceContext services,
      AutoCompaction compaction,
      long usedBytes,
      boolean freesSpace,
      long now) {
    KvReader reader = services.reader();
    boolean isLeader =
        services.node().view().role() == Role.LEADER && services.alarmError() == null;
    long revision =
        compaction.dueRevision(now, reader.revision(), reader.compactedRevision(), isLeader);
    if (isLeader && revision == AutoCompaction.NOTHING) {
      revision =
          compaction.earlyRevision(
              reader.revision(),
              reader.compactedRevision(),
              usedBytes,
              services.limits().quotaBytes());
    } else if (!isLeader
        && services.node().view().leader() != null
        && services.alarmError() == null) {
      revision =
          compaction.followerRevision(
              reader.revision(),
              reader.compactedRevision(),
              usedBytes,
              services.limits().quotaBytes());
    }
    if (isLeader && freesSpace && reader.revision() > reader.compactedRevision()) {
      revision = reader.revision(); // Also frees the keys that were deleted to make room.
    }
    if (revision != AutoCompaction.NOTHING) {
      LOG.info("automatic compaction: removing history before revision {}", revision);
      byte[] compact =
          KvCommand.compact(CompactionRequest.newBuilder().setRevision(revision).build());
      services.node().propose(KvCommand.asSystem(compact));
    }
  }

  /** The tasks share one timer, because separate timers drift apart and each wake the thread. */
  private void scheduleEvery(long ms, Runnable... tasks) {
    Runnable guarded =
        () -> {
          for (Runnable task : tasks) {
            try {
              task.run();
            } catch (RuntimeException e) {
              LOG.error("a periodic task of the key-value API failed and will be retried", e);
            }
          }
        };
    var _ = timer.scheduleWithFixedDelay(guarded, ms, ms, TimeUnit.MILLISECONDS);
  }

  /** Returns the services to register with a gRPC server. */
  public List<ServerServiceDefinition> services() {
    return definitions;
  }

  /**
   * Returns the cluster members, with the names and addresses that they have recorded in the store.
   */
  public EtcdMembers members() {
    return members;
  }

  /** Returns the authentication and authorization of this node's API. */
  public AuthLayer auth() {
    return auth;
  }

  /** Adds a check whose result, unless it is empty, is among the errors that Status reports. */
  public void addStatusCheck(Supplier<String> check) {
    statusChecks.add(check);
  }

  /** Returns the number of open watch streams. */
  public int watchStreams() {
    return watches.streams();
  }

  /**
   * Returns two counts: the total number of watches, and the number of watches that lag behind the
   * store.
   */
  public int[] watchCounts() {
    return hub.counts();
  }

  /** Stops the timer. Calls in progress are closed when the gRPC server shuts down. */
  @Override
  public void close() {
    timer.shutdownNow();
    auth.close();
    memory.close();
  }
}
