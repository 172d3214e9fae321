package dev.trimaran.raft.kv.api.lease;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Clock;
import dev.trimaran.raft.client.etcd.LeaseCheckpoint;
import dev.trimaran.raft.client.etcd.LeaseCheckpointRequest;
import dev.trimaran.raft.client.etcd.LeaseTimeToLiveRequest;
import dev.trimaran.raft.client.etcd.LeaseTimeToLiveResponse;
import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.core.model.View;
import dev.trimaran.raft.kv.api.call.ServiceContext;
import dev.trimaran.raft.kv.api.errors.Statuses;
import dev.trimaran.raft.kv.lease.LeaseTable;
import dev.trimaran.raft.kv.machine.KvCommand;
import dev.trimaran.raft.kv.model.KvCounters.Counter;
import dev.trimaran.raft.kv.model.KvError;
import dev.trimaran.raft.node.model.ClusterMember;
import dev.trimaran.raft.node.model.DiskPriority;
import dev.trimaran.raft.node.model.MemberList;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the remaining TTL of leases. Only the leader knows the remaining TTL, which it measures
 * with its own clock. Every other node queries the leader through {@code RaftNode.ask()}.
 */
public final class LeaderLeases implements LeaseTable.Listener {

  /**
   * The maximum number of leases revoked per tick. The limit spreads the load when many leases
   * expire at the same time.
   */
  private static final int REVOKED_PER_TICK = 500;

  private static final int CHECKPOINTS_PER_TICK = 1_000;

  /**
   * The first protocol release (0.9.0) that checks the term of a checkpoint, and that acknowledges
   * a renewal only after it has cleared the checkpoint. Early checkpoints are safe only with both.
   */
  private static final int RELEASE_WITH_EARLY_CHECKPOINTS = 4;

  private static final Duration ASK_TIMEOUT = Duration.ofSeconds(1);
  private static final long RETRY_MS = 50;

  private static final byte RENEW = 1;
  private static final byte STATE = 2;
  private static final byte[] NOT_PRIMARY = {0};
  private static final byte ANSWERED = 1;

  private final ServiceContext services;
  private final Clock clock;
  private final Supplier<MemberList> members;
  private final LeaseClock leases = new LeaseClock();

  /** The term in which the lease timers were last started. */
  private volatile long timersTerm;

  /** Whether all members had {@link #RELEASE_WITH_EARLY_CHECKPOINTS} when the timers started. */
  private boolean isUpgraded;

  public LeaderLeases(ServiceContext services, Clock clock, Supplier<MemberList> members) {
    this.members = members;
    this.services = services;
    this.clock = clock;
  }

  /** Starts or stops the lease timers when this node gains or loses leadership. */
  public synchronized void roleChanged(View view) {
    if (view.term() < timersTerm) {
      return;
    }
    if (view.role() != Role.LEADER) {
      leases.demote();
    } else if (!leases.isPrimary() || view.term() > timersTerm) {
      leases.demote();
      // Until the earlier terms are applied, a lease may show a checkpoint that has been cleared.
      services.node().readIndex().thenRun(() -> startTimers(view.term()));
    }
  }

  private synchronized void startTimers(long term) {
    View view = services.node().view();
    if (view.role() != Role.LEADER || view.term() != term || leases.isPrimary()) {
      return;
    }
    isUpgraded =
        members.get().members().stream()
            .filter(member -> member.state() != ClusterMember.State.REMOVED)
            .allMatch(member -> member.release() >= RELEASE_WITH_EARLY_CHECKPOINTS);
    leases.promote(
        clock.nanoTime(),
        services.reader()::leases,
        services.limits().electionTimeout().toNanos(),
        isUpgraded ? LeaseClock.FIRST_CHECKPOINT_NANOS : LeaseClock.CHECKPOINT_INTERVAL_NANOS);
    timersTerm = term;
  }

  @Override
  public void granted(LeaseTable.Lease lease) {
    leases.granted(lease, clock.nanoTime());
  }

  @Override
  public void removed(long id) {
    leases.removed(id);
  }

  /**
   * Revokes expired leases and writes checkpoints (log entries that record the remaining TTL of
   * leases). Does nothing while the CORRUPT alarm is active. Called several times per second.
   */
  public synchronized void tick() {
    roleChanged(services.node().view());
    if (!leases.isPrimary() || services.alarmError() != null) {
      return;
    }
    long now = clock.nanoTime();
    long term = timersTerm;
    for (long id : leases.expired(now, REVOKED_PER_TICK)) {
      services.node().propose(KvCommand.leaseExpire(term, id));
      services.reader().counters().add(Counter.LEASES_EXPIRED, 1);
    }
    List<LeaseCheckpoint> checkpoints = leases.checkpoints(now, CHECKPOINTS_PER_TICK);
    if (!checkpoints.isEmpty()) {
      var request = LeaseCheckpointRequest.newBuilder();
      if (isUpgraded) {
        request.addCheckpointsBuilder().setRemainingTTL(term); // The ID 0 marks the term.
      }
      request.addAllCheckpoints(checkpoints);
      services.node().propose(KvCommand.leaseCheckpoint(request.build()));
    }
  }

  /** Synchronized with {@link #tick}, so that the removal follows the checkpoint in the log. */
  private synchronized CompletableFuture<?> clearCheckpoint(long id) {
    return leases.cleared(
        id,
        () -> {
          var request = LeaseCheckpointRequest.newBuilder();
          request.addCheckpointsBuilder().setID(id);
          return services
              .node()
              .propose(KvCommand.leaseCheckpoint(request.build()), DiskPriority.DELETION);
        });
  }

  /** Returns the IDs of all leases. On the leader, they are sorted by expiry time. */
  long[] leaseIds() {
    return leases.isPrimary()
        ? leases.idsByExpiry()
        : services.reader().leases().stream().mapToLong(LeaseTable.Lease::id).toArray();
  }

  /** Renews a lease and returns its TTL in seconds, or 0 if the lease does not exist. */
  CompletableFuture<Long> renew(long id) {
    LeaseTimeToLiveRequest request = LeaseTimeToLiveRequest.newBuilder().setID(id).build();
    return fromLeader(RENEW, request, deadline()).thenApply(state -> Math.max(0, state.getTTL()));
  }

  /** Returns the state of a lease, without a header. The TTL is -1 if the lease does not exist. */
  CompletableFuture<LeaseTimeToLiveResponse> state(long id) {
    return fromLeader(STATE, LeaseTimeToLiveRequest.newBuilder().setID(id).build(), deadline());
  }

  private long deadline() {
    return clock.nanoTime() + services.limits().requestTimeout().toNanos();
  }

  private CompletableFuture<LeaseTimeToLiveResponse> fromLeader(
      byte kind, LeaseTimeToLiveRequest request, long deadline) {
    if (leases.isPrimary()) {
      return confirmedState(kind, request)
          .thenCompose(state ->
              state == null
                  ? retry(kind, request, deadline)
                  : CompletableFuture.completedFuture(state));
    }
    View view = services.node().view();
    NodeId leader = view.leader();
    if (leader == null || leader.equals(view.self())) {
      return retry(kind, request, deadline);
    }
    return services
        .node()
        .ask(leader, query(kind, request), ASK_TIMEOUT)
        .handle((answer, failure) -> {
          LeaseTimeToLiveResponse response = failure == null ? parse(answer) : null;
          return response != null
              ? CompletableFuture.completedFuture(response)
              : retry(kind, request, deadline);
        })
        .thenCompose(next -> next);
  }

  /**
   * Serves a request from the local timers. The future yields null if this node is not the leader.
   * Two results need a read index in the term of the timers:
   *
   * <ul>
   *   <li>A renewal, because a deposed leader would promise a TTL that its successor does not
   *       honor.
   *   <li>"Lease not found", because the grant may be committed but not yet applied on this node.
   * </ul>
   */
  private CompletableFuture<@Nullable LeaseTimeToLiveResponse> confirmedState(
      byte kind, LeaseTimeToLiveRequest request) {
    long term = timersTerm;
    LeaseTimeToLiveResponse state = localState(kind, request);
    if (state == null || kind != RENEW && state.getTTL() >= 0) {
      return CompletableFuture.<@Nullable LeaseTimeToLiveResponse>completedFuture(state);
    }
    CompletableFuture<?> confirmed =
        kind == RENEW && state.getTTL() >= 0
            ? clearCheckpoint(request.getID()).thenCompose(_ -> confirmLeadership())
            : confirmLeadership();
    return confirmed.handle((index, failure) -> {
      // A deposed leader obtains its read index from its successor, so success is not enough.
      if (failure != null || services.node().view().term() != term) {
        return null;
      }
      return state.getTTL() >= 0 ? state : localState(kind, request);
    });
  }

  private CompletableFuture<?> confirmLeadership() {
    // The only member of a cluster cannot have been deposed.
    return services.node().isCurrent()
        ? CompletableFuture.completedFuture(null)
        : services.node().readIndex();
  }

  private CompletableFuture<LeaseTimeToLiveResponse> retry(
      byte kind, LeaseTimeToLiveRequest request, long deadline) {
    if (clock.nanoTime() - deadline >= 0 || services.node().stopped().isDone()) {
      boolean leaderless = services.node().view().leader() == null;
      return CompletableFuture.failedFuture(
          Statuses.of(leaderless ? KvError.NO_LEADER : KvError.TIMEOUT));
    }
    Executor delayed = CompletableFuture.delayedExecutor(RETRY_MS, TimeUnit.MILLISECONDS);
    return CompletableFuture.supplyAsync(() -> fromLeader(kind, request, deadline), delayed)
        .thenCompose(next -> next);
  }

  /**
   * Serves the request from the local lease clock, or returns null if this node is not the leader.
   */
  private @Nullable LeaseTimeToLiveResponse localState(byte kind, LeaseTimeToLiveRequest request) {
    if (!leases.isPrimary()) {
      return null;
    }
    long id = request.getID();
    long now = clock.nanoTime();
    LeaseTimeToLiveResponse.Builder response = LeaseTimeToLiveResponse.newBuilder().setID(id);
    LeaseTable.Lease lease = services.reader().lease(id);
    OptionalLong remaining =
        kind == RENEW ? leases.renew(id, now) : leases.remainingSeconds(id, now);
    if (lease == null || remaining.isEmpty()) {
      return response.setTTL(-1).build();
    }
    response.setTTL(remaining.getAsLong()).setGrantedTTL(lease.ttlSeconds());
    if (kind == RENEW) {
      services.reader().counters().add(Counter.LEASES_RENEWED, 1);
    }
    return response.build();
  }

  /** Handles a request that another node sent from {@link #fromLeader}. */
  public CompletableFuture<byte[]> answer(NodeId from, byte[] query) {
    if (query.length == 0) {
      return CompletableFuture.completedFuture(NOT_PRIMARY);
    }
    try {
      LeaseTimeToLiveRequest request =
          LeaseTimeToLiveRequest.parser().parseFrom(query, 1, query.length - 1);
      return confirmedState(query[0], request)
          .thenApply(state -> state == null ? NOT_PRIMARY : tagged(ANSWERED, state.toByteArray()));
    } catch (InvalidProtocolBufferException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private static byte[] query(byte kind, LeaseTimeToLiveRequest request) {
    return tagged(kind, request.toByteArray());
  }

  private static byte[] tagged(byte tag, byte[] body) {
    byte[] tagged = new byte[1 + body.length];
    tagged[0] = tag;
    System.arraycopy(body, 0, tagged, 1, body.length);
    return tagged;
  }

  private static @Nullable LeaseTimeToLiveResponse parse(byte[] answer) {
    if (answer.length == 0 || answer[0] != ANSWERED) {
      return null;
    }
    try {
      return LeaseTimeToLiveResponse.parser().parseFrom(answer, 1, answer.length - 1);
    } catch (InvalidProtocolBufferException e) {
      return null;
    }
  }
}
