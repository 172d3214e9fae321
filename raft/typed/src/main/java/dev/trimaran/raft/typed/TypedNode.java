package dev.trimaran.raft.typed;

import static java.util.Objects.requireNonNull;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Loops;
import dev.trimaran.io.RealWorld;
import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.node.Membership;
import dev.trimaran.raft.node.RaftException;
import dev.trimaran.raft.node.RaftGroups;
import dev.trimaran.raft.node.RaftNode;
import dev.trimaran.raft.node.StateMachine;
import dev.trimaran.raft.node.model.ClusterMember;
import dev.trimaran.raft.node.model.MemberList;
import dev.trimaran.raft.node.model.NodeLimits;
import dev.trimaran.raft.node.startup.StoredGroups;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One node of a cluster that replicates a {@link TypedMachine}. Any node accepts commands and
 * queries. Calls are thread-safe, and concurrent commands share their disk writes.
 *
 * <pre>{@code
 * try (var node = TypedNode.start(Bank.class, NodeOptions.of(1, founders, directory))) {
 *   node.execute(new Deposit("ann", 100));
 *   long balance = node.query(bank -> bank.balance("ann"));
 * }
 * }</pre>
 *
 * <p>A call that is interrupted while it waits for the cluster fails like a timeout, and the thread
 * remains interrupted.
 *
 * @param <M> the state machine
 * @param <C> its commands
 * @param <R> its results
 */
public final class TypedNode<M extends TypedMachine<C, R>, C, R> implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(TypedNode.class);
  private static final long FINAL_SNAPSHOT_TIMEOUT_SECONDS = 30;

  /** The first protocol release whose nodes read the current version of values: 0.9.0. */
  private static final int RELEASE_WITH_EXACT_VALUES = 4;

  /** The registration of a listener. */
  public interface Subscription extends AutoCloseable {

    /** Removes the listener. A call that is already running may finish afterward. */
    @Override
    void close();
  }

  private final Replica<M, C, R> replica;
  private final RealWorld world;
  private final RaftGroups groups;
  private final Membership membership;
  private final RaftNode raft;
  private final CompletableFuture<Void> stopped;
  private final ClusterClock clock;
  private final Proposer<C, R> proposer;
  private final Listeners<M, C, R> listeners;
  private final Loops.@Nullable Loop timers;
  private final AtomicBoolean closed = new AtomicBoolean();
  private final ReentrantLock backupLock = new ReentrantLock();

  /** Keeps the checks of commands off the Raft node's threads. Its thread exits when it is idle. */
  private final Executor checker =
      new ThreadPoolExecutor(
          0,
          1,
          1,
          TimeUnit.SECONDS,
          new LinkedBlockingQueue<>(),
          Thread.ofPlatform().daemon().name("typed-check").factory());

  private TypedNode(MachineType<M, C, R> type, NodeOptions options) throws IOException {
    var started = new CompletableFuture<RaftNode>();
    replica =
        new Replica<>(
            type,
            (step, state, outcome) -> {
              // Once the bug is fixed, a replay would apply a command that was reported as failed.
              if (outcome instanceof Outcome.Failed) {
                started.thenAccept(RaftNode::takeSnapshot);
              }
            });
    world = options.openWorld();
    groups = RaftGroups.open(world.world());
    var founders = new FoundersCheck(options);
    try {
      checkStart(type, options, founders, world);
      membership = Membership.start(groups, options.membership());
      membership.checkReleases(RunningMembers.ofUnknownRelease(membership.list(), options));
      raft = groups.start(options.raft(), replica);
    } catch (IOException | RuntimeException | Error e) {
      try (world;
          groups) {
        throw e;
      }
    }
    started.complete(raft);
    stopped = raft.stopped();
    NodeLimits limits = options.raft().limits();
    clock = new ClusterClock(world.world(), raft, limits, replica::timeMs, membership::clocks);
    Duration timeout = limits.proposalTimeout();
    MachineType<M, C, R> version1 = type.inVersion1();
    NodeId self = options.raft().self();
    proposer =
        new Proposer<>(
            type,
            raft,
            clock,
            options.ids(),
            () ->
                listWithReport(self, timeout)
                    .thenApply(list -> readsExactValues(list) ? type : version1));
    timers = type.isTimed() ? TimerLoop.start(world.world().loops(), replica, proposer) : null;
    listeners = new Listeners<>(type, replica);
    raft.onRoleChange(view -> listeners.leads(view.role() == Role.LEADER));
    stopped.whenComplete((_, failure) -> listeners.leads(false));
    membership
        .stopped()
        .whenComplete((_, failure) -> {
          if (failure != null) {
            raft.fail(failure);
          }
        });
    founders.watch(membership, raft);
  }

  /** A node that has data always starts, whatever its initial state or its peers are. */
  private static void checkStart(
      MachineType<?, ?, ?> type, NodeOptions options, FoundersCheck founders, RealWorld real)
      throws IOException {
    boolean isEmpty = StoredGroups.owner(real.world().disk(), options.raft().group()).isEmpty();
    Backup.checkStart(options, isEmpty);
    founders.answer(real);
    if (isEmpty) {
      new DeterminismCheck<>(type).checkInitialState(real.world().clock().currentTimeMillis());
      founders.checkFirstStart();
    }
  }

  /**
   * Waits until the member list has this node's report of its release. The list of a node with an
   * empty directory would otherwise show no old members, because it shows no started members.
   */
  private CompletableFuture<MemberList> listWithReport(NodeId self, Duration timeout) {
    Predicate<MemberList> hasReport =
        list ->
            list.member(self)
                .filter(
                    member -> !member.isActive() || member.release() >= RELEASE_WITH_EXACT_VALUES)
                .isPresent();
    MemberList known = membership.list();
    if (hasReport.test(known)) {
      return CompletableFuture.completedFuture(known);
    }
    return membership
        .await(hasReport)
        .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
        .exceptionally(failure -> {
          throw new RaftException(
              stopped.isDone() ? RaftException.Reason.STOPPED : RaftException.Reason.NO_LEADER,
              "the command had no effect, because this node has not reached a majority of the"
                  + " members since it started; check that they are running");
        });
  }

  /** A member that has never started does not count, so a new cluster never uses version 1. */
  private static boolean readsExactValues(MemberList list) {
    return list.members().stream()
        .filter(member -> member.hasStarted() && member.state() != ClusterMember.State.REMOVED)
        .allMatch(member -> member.release() >= RELEASE_WITH_EXACT_VALUES);
  }

  /**
   * Starts a node from the data in its directory. This method does not need other nodes.
   *
   * @throws IllegalArgumentException if the machine uses a type or an initial value that cannot be
   *     stored, if the directory is empty and the initial state is not deterministic, or if the
   *     options are incomplete
   * @throws IOException if the address or directory is in use, if the directory's data is
   *     unreadable or belongs to another node, if a running member has a release before 0.8.0, or
   *     if the directory is empty and the founders are those from before a {@linkplain #restore
   *     restore}
   */
  public static <M extends TypedMachine<C, R>, C, R> TypedNode<M, C, R> start(
      Class<M> machine, NodeOptions options) throws IOException {
    return new TypedNode<>(MachineType.of(machine), options);
  }

  /**
   * Creates the first node of a new cluster from a {@linkplain #backup backup}, or from the data
   * directory of a stopped node whose cluster has lost its majority. The source is not changed.
   * Commands that it lacks are lost. Its state, timers and command IDs are restored, but its
   * members are not, and the indexes of {@link Change.Applied} start again.
   *
   * <p>Restore only one node. Start it and the other founders with the list that this method
   * returns; the others need empty directories, and join the restored node. The nodes of the old
   * cluster cannot connect to the new one, but stop them, so that no client reaches them.
   *
   * @param options the settings of one founder, with the new cluster's addresses and an empty
   *     directory
   * @return the new cluster's founders for {@link NodeOptions#of}, in which the restored node's
   *     address has a suffix. They are also stored in the file {@code founders} in its directory.
   * @throws IOException if the source is damaged, in use or unreadable for this machine, or the
   *     directory is not empty
   */
  public static <M extends TypedMachine<C, R>, C, R> List<String> restore(
      Class<M> machine, Path source, NodeOptions options) throws IOException {
    var replica = new Replica<>(MachineType.of(machine), (step, state, outcome) -> {});
    return Backup.restore(replica, source, options);
  }

  /**
   * Saves the state, its timers and the recent command IDs to a file, for {@link #restore}. The
   * backup includes every command that completed before this call. As for a snapshot, this node's
   * commands and queries wait while the state is encoded. An existing file is replaced once the new
   * one is durable.
   *
   * @throws RaftException if no majority confirms that this node's state is current
   */
  public void backup(Path file) throws IOException {
    checkUsable();
    backupLock.lock();
    try {
      await(raft.readIndex());
      Backup.write(file, snapshotOrStop());
    } finally {
      backupLock.unlock();
    }
  }

  private StateMachine.Snapshot snapshotOrStop() {
    try {
      return replica.snapshot();
    } catch (RuntimeException | Error e) {
      raft.fail(e); // The replica can no longer undo a command.
      throw e;
    }
  }

  /**
   * Stores a command on a majority of the nodes, applies it once, and returns its result.
   *
   * @throws CommandFailedException if {@code apply} threw an exception
   * @throws RaftException if the cluster did not complete the command. Unless the failure is
   *     {@linkplain RaftException#definite definite}, the command may still take effect.
   * @throws IllegalArgumentException if the command cannot be encoded
   * @throws IllegalStateException if the node is closed, or finds that the command is {@linkplain
   *     TypedMachine#apply not deterministic}. The command then has no effect.
   */
  public R execute(C command) {
    checkUsable();
    return proposer.result(await(propose(null, command)));
  }

  /**
   * Executes a command that is safe to repeat. If any node has executed a command with this ID
   * {@linkplain NodeOptions#withIdRetention recently}, this method returns that command's result or
   * throws its {@link CommandFailedException}, and the state does not change. The other exceptions
   * are those of {@link #execute(Object)}.
   *
   * @param id identifies the command among those of all clients, such as a random UUID
   * @throws IllegalArgumentException if a different command has used the ID
   * @throws RaftException with the reason {@code OVERLOADED} if the memory for IDs is full
   */
  public R execute(String id, C command) {
    checkUsable();
    return proposer.result(await(propose(requireNonNull(id, "id"), command)));
  }

  /**
   * Like {@link #execute(Object)}, but returns at once. The future completes on a virtual thread,
   * so its callbacks may block. Commands that are in flight together may be applied in any order,
   * and canceling the future does not cancel the command.
   */
  public CompletableFuture<R> executeAsync(C command) {
    checkUsable();
    return resultOf(propose(null, command));
  }

  /** Like {@link #execute(String, Object)}, but returns at once, as {@link #executeAsync} does. */
  public CompletableFuture<R> executeAsync(String id, C command) {
    checkUsable();
    return resultOf(propose(requireNonNull(id, "id"), command));
  }

  private CompletableFuture<StateMachine.Result> propose(@Nullable String id, C command) {
    return proposer.propose(id, command, this::checkDeterminism);
  }

  /** The check needs a current state, because the command may take another path on an old one. */
  private CompletableFuture<?> checkDeterminism(
      Class<?> kind, LogEntry.@Nullable Id id, byte[] command) {
    if (!replica.needsCheck(kind)) {
      return CompletableFuture.completedFuture(null);
    }
    return raft.readIndex()
        .exceptionallyCompose(failure -> CompletableFuture.failedFuture(asDefinite(failure)))
        .thenRunAsync(() -> replica.checkCommand(kind, id, command, clock.now()), checker);
  }

  private static Throwable asDefinite(Throwable failure) {
    return failure instanceof RaftException e && e.reason() == RaftException.Reason.TIMEOUT
        ? new RaftException(
            RaftException.Reason.NO_LEADER,
            "the command had no effect, because this node did not reach a majority in time")
        : failure;
  }

  private CompletableFuture<R> resultOf(CompletableFuture<StateMachine.Result> outcome) {
    return outcome.handleAsync(
        (_, failure) -> proposer.result(await(outcome)), Thread::startVirtualThread);
  }

  /**
   * Reads the state linearizably, and returns a deep copy of the function's answer. The function
   * runs on the calling thread while this node applies no commands, so it should be short. It must
   * not change the state or store references to it.
   *
   * @throws RaftException if no majority confirms that this node's state is current
   * @throws IllegalArgumentException if the answer cannot be copied, such as a stream
   * @throws IllegalStateException if the node is closed, or finds that the function has changed the
   *     state. It checks the first 100 calls of each function while the state has at most 64 KiB,
   *     and undoes the change.
   */
  public <T extends @Nullable Object> T query(Function<? super M, T> query) {
    checkUsable();
    await(raft.readIndex());
    return replica.query(query);
  }

  /**
   * Like {@link #query}, but reads this node's state as it is, even without a majority. The state
   * includes the commands that have completed on this node, and may lack any others. After a
   * restart, it may be older than before until the node has found a leader.
   *
   * @throws RaftException if a failure has stopped the node, whose state would never change again
   */
  public <T extends @Nullable Object> T queryLocal(Function<? super M, T> query) {
    checkUsable();
    if (stopped.isDone()) {
      throw new RaftException(
          RaftException.Reason.STOPPED, "the node has stopped; raft().stopped() has the cause");
    }
    return replica.query(query);
  }

  /**
   * Adds a listener for the changes of this node's state, in their order. The listener has its own
   * thread, may block, and may call this node. An exception from it is logged. If it falls more
   * than 8 MiB of commands and results behind, it receives a {@link Change.Gap} instead of the
   * rest.
   *
   * <p>Listeners on every node receive every command, and a restarted node applies recent commands
   * again. An effect outside the state must therefore be safe to repeat. After {@link #close}, a
   * listener still receives the changes that are queued for it, unless you close its subscription.
   */
  public Subscription onChange(Consumer<? super Change<M, C, R>> listener) {
    checkUsable();
    return listeners.onChange(requireNonNull(listener, "listener"));
  }

  /**
   * Adds a listener that learns whether this node is the leader: at once, after each change, and
   * when a leader stops. It runs as a listener of {@link #onChange} does. A former leader may learn
   * late that it has been replaced, so two nodes can consider themselves the leader at a time.
   */
  public Subscription onLeadership(Consumer<? super Boolean> listener) {
    checkUsable();
    return listeners.onLeadership(requireNonNull(listener, "listener"));
  }

  /** Returns the interface that lists, adds and removes the cluster's members. */
  public Membership membership() {
    return membership;
  }

  /**
   * Returns the underlying node, for its role, metrics and {@link RaftNode#stopped}. Do not call
   * its {@code propose} method: a command in another encoding stops every node.
   */
  public RaftNode raft() {
    return raft;
  }

  /**
   * Takes a snapshot, transfers leadership, and releases the node's port, directory and threads.
   * The snapshot spares the next version of the application from replaying this version's commands.
   */
  @Override
  public void close() {
    checkNotNested();
    if (closed.getAndSet(true)) {
      return;
    }
    boolean interrupted = Thread.interrupted();
    if (timers != null) {
      timers.stop();
    }
    try (world;
        groups) {
      if (!stopped.isDone()) {
        raft.takeSnapshot().get(FINAL_SNAPSHOT_TIMEOUT_SECONDS, TimeUnit.SECONDS);
      }
    } catch (ExecutionException | TimeoutException | InterruptedException e) {
      interrupted |= e instanceof InterruptedException;
      LOG.warn("closed without a snapshot, so the next start replays the log: {}", e.toString());
    } finally {
      clock.close();
      listeners.close();
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private void checkUsable() {
    checkNotNested();
    if (closed.get()) {
      throw new IllegalStateException("this node is closed; start it again with TypedNode.start");
    }
  }

  private void checkNotNested() {
    if (replica.isLockedByCaller()) {
      throw new IllegalStateException(
          "a call from inside a query or apply would wait for itself; call the node afterward");
    }
  }

  private static <T> T await(CompletableFuture<T> call) {
    try {
      return call.get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new RaftException(
          RaftException.Reason.TIMEOUT,
          "interrupted while waiting for the cluster; a command may still take effect");
    } catch (ExecutionException e) {
      if (e.getCause() instanceof DeterminismCheck.Failure failure) {
        throw new IllegalStateException(failure.getMessage()); // It has the caller's stack trace.
      }
      throw e.getCause() instanceof RaftException failure
          ? failure
          : new RaftException(RaftException.Reason.STOPPED, "the call failed: " + e.getCause());
    }
  }
}
