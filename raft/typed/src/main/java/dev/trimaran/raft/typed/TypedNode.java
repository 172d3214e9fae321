package dev.trimaran.raft.typed;

import dev.trimaran.io.RealWorld;
import dev.trimaran.raft.node.Membership;
import dev.trimaran.raft.node.RaftException;
import dev.trimaran.raft.node.RaftGroups;
import dev.trimaran.raft.node.RaftNode;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One node of a cluster that replicates a {@link TypedMachine}. Any node accepts commands and
 * queries. Calls block and are thread-safe, and concurrent commands share their disk writes.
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

  private final MachineType<M, C, R> type;
  private final Replica<M, C, R> replica;
  private final RealWorld world;
  private final RaftGroups groups;
  private final Membership membership;
  private final RaftNode raft;
  private final AtomicBoolean closed = new AtomicBoolean();

  private TypedNode(MachineType<M, C, R> type, NodeOptions options) throws IOException {
    this.type = type;
    var started = new CompletableFuture<RaftNode>();
    replica =
        new Replica<>(
            type,
            (index, state, outcome) -> {
              // Once the bug is fixed, a replay would apply a command that was reported as failed.
              if (outcome instanceof Outcome.Failed) {
                started.thenAccept(RaftNode::takeSnapshot);
              }
            });
    world = options.openWorld();
    groups = RaftGroups.open(world.world());
    try {
      membership = Membership.start(groups, options.membership());
      raft = groups.start(options.raft(), replica);
    } catch (IOException | RuntimeException | Error e) {
      try (world;
          groups) {
        throw e;
      }
    }
    started.complete(raft);
    membership
        .stopped()
        .whenComplete((ignored, failure) -> {
          if (failure != null) {
            raft.fail(failure);
          }
        });
  }

  /**
   * Starts a node from the data in its directory. This method does not wait for other nodes.
   *
   * @throws IllegalArgumentException if the machine uses a type that cannot be stored, or the
   *     options are incomplete
   * @throws IOException if the address or directory is in use, or the directory's data is
   *     unreadable or belongs to another node
   */
  public static <M extends TypedMachine<C, R>, C, R> TypedNode<M, C, R> start(
      Class<M> machine, NodeOptions options) throws IOException {
    return new TypedNode<>(MachineType.of(machine), options);
  }

  /**
   * Stores a command on a majority of the nodes, applies it once, and returns its result.
   *
   * @throws CommandFailedException if {@code apply} threw an exception
   * @throws RaftException if the cluster did not complete the command. Unless the failure is
   *     {@linkplain RaftException#definite definite}, the command may still take effect.
   * @throws IllegalArgumentException if the command cannot be encoded
   * @throws IllegalStateException if the node is closed
   */
  public R execute(C command) {
    checkUsable();
    return switch ((Outcome) await(raft.propose(type.encodeCommand(command)))) {
      case Outcome.Returned returned -> type.results().decode(returned.result());
      case Outcome.Failed failed ->
          throw new CommandFailedException(failed.description(), failed.cause());
    };
  }

  /**
   * Reads the state linearizably, and returns a deep copy of the function's answer. The function
   * runs on the calling thread while this node applies no commands, so it should be short. It must
   * not change the state or store references to it.
   *
   * @throws RaftException if no majority confirms that this node's state is current
   * @throws IllegalArgumentException if the answer cannot be copied, such as a stream
   * @throws IllegalStateException if the node is closed
   */
  public <T extends @Nullable Object> T query(Function<? super M, T> query) {
    checkUsable();
    await(raft.readIndex());
    return replica.query(query);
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
    try (world;
        groups) {
      if (!raft.stopped().isDone()) {
        raft.takeSnapshot().get(FINAL_SNAPSHOT_TIMEOUT_SECONDS, TimeUnit.SECONDS);
      }
    } catch (ExecutionException | TimeoutException | InterruptedException e) {
      interrupted |= e instanceof InterruptedException;
      LOG.warn("closed without a snapshot, so the next start replays the log: {}", e.toString());
    } finally {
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
      throw e.getCause() instanceof RaftException failure
          ? failure
          : new RaftException(RaftException.Reason.STOPPED, "the call failed: " + e.getCause());
    }
  }
}
