package dev.trimaran.raft.node.simulation.cluster;

import dev.trimaran.base.NodeId;
import dev.trimaran.chaos.history.Answer;
import dev.trimaran.chaos.history.Command;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.View;
import dev.trimaran.raft.node.RaftNode;
import dev.trimaran.raft.node.model.DamagedFileException;
import dev.trimaran.raft.node.simulation.model.Invariant;
import dev.trimaran.raft.node.simulation.store.Store;
import dev.trimaran.raft.node.simulation.store.StoreCommands;
import dev.trimaran.simulation.Simulation;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** One node: its current incarnation, if any, and the supervisor that restarts it. */
public final class Member {

  private final Cluster cluster;
  private final NodeId id;
  private final Configuration configuration;
  private final NodeFactory factory;
  private @Nullable RaftNode node;
  private @Nullable Store store;
  private Invariant.@Nullable Broken unexpected;
  private boolean supervised = true;
  private boolean damageExpected;
  private int life;

  Member(Cluster cluster, NodeId id, Configuration configuration, NodeFactory factory) {
    this.cluster = cluster;
    this.id = id;
    this.configuration = configuration;
    this.factory = factory;
  }

  public NodeId id() {
    return id;
  }

  public boolean up() {
    return node != null;
  }

  /** Sets whether the supervisor restarts the node after a disk fault has stopped it. */
  public void supervised(boolean now) {
    supervised = now;
  }

  /** The running node. */
  public RaftNode node() {
    return Objects.requireNonNull(node, "the node is down");
  }

  /** Returns the running node's state machine. */
  public Store store() {
    return Objects.requireNonNull(store, "the node is down");
  }

  public View view() {
    return node().view();
  }

  /** The failure that stopped the node without an injected fault, or null. */
  Invariant.@Nullable Broken unexpected() {
    return unexpected;
  }

  /** Starts the node, unless it is already running. */
  public void start() {
    if (node != null) {
      return;
    }
    life++;
    Options options = cluster.options();
    Store machine =
        new Store(
            options.snapshotChunk(),
            (index, command, digest, answer) -> {
              cluster.outcomeResolver().applied(command, answer);
              cluster.invariantChecker().applied(id, index, command, digest);
            });
    try {
      RaftNode started =
          factory.start(
              new NodeFactory.Start(
                  id,
                  simulation().world(id),
                  configuration,
                  options,
                  machine,
                  cluster.invariantChecker()));
      store = machine;
      node = started;
      supervise(started.stopped());
      requireUndamaged(started);
    } catch (IOException e) {
      stopped(e);
    }
  }

  /** Monitors a component of the current incarnation. If the component fails, the node fails. */
  public void supervise(CompletableFuture<Void> stopped) {
    int mine = life;
    stopped.whenComplete((nothing, failure) -> {
      if (failure != null && mine == life) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (damageExpected && cause instanceof IOException) {
          restartSoon(); // the next start must heal the damage
        } else {
          stopped(failure);
        }
      }
    });
  }

  /** Fails the run if a starting node found damage that was not injected: that is a storage bug. */
  public void requireUndamaged(RaftNode started) {
    if (!damageExpected && started.healing().metrics().damageFound() > 0) {
      unexpected = new Invariant.Broken("the node's own checks", id + " found damaged files");
    }
  }

  /** Sets whether the running node may stop because it finds a damaged file. */
  public void expectDamage(boolean expected) {
    damageExpected = expected;
  }

  /** Ends all faults of this node, and starts it if it is down. */
  public void heal() {
    simulation().disk(id).settings(cluster.options().disk());
    simulation().clockRate(id, 1);
    if (simulation().running(id)) {
      simulation().resume(id);
    }
    supervised = true;
    start();
  }

  /** Crashes the node as a power failure would. */
  public void crash() {
    forget();
    simulation().crash(id);
  }

  /** Kills the node's process. Its writes remain visible to the next incarnation. */
  public void kill() {
    forget();
    simulation().kill(id);
  }

  private void forget() {
    life++;
    node = null;
    store = null;
  }

  /** Restarts the node later, unless it has been restarted by then. */
  public void returnsAfter(Duration time) {
    int mine = life;
    simulation()
        .at(
            time,
            () -> {
              if (mine == life && supervised) {
                start();
              }
            });
  }

  /** Proposes a command with a unique number. */
  public CompletableFuture<Answer> propose(long number, Command command) {
    return node()
        .propose(StoreCommands.encode(number, command))
        .thenApply(result -> ((Store.StoreResult) result).answer());
  }

  /** Reads linearizably from this node. */
  public CompletableFuture<Answer> get(String key) {
    Store machine = store();
    return node().readIndex().thenApply(index -> machine.get(key));
  }

  private void stopped(Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    if (!faulty() || !isEnvironment(cause)) {
      unexpected =
          cause instanceof Invariant.Broken broken
              ? broken
              : new Invariant.Broken("the node's own checks", id + " stopped: " + cause);
      if (unexpected != cause && cause != null) {
        unexpected.initCause(cause);
      }
      return;
    }
    cluster.coverage().saw(CoveragePoint.STOPPED_BY_FAULT);
    restartSoon();
  }

  private void restartSoon() {
    int mine = life;
    simulation()
        .at(
            Duration.ofMillis(100),
            () -> {
              if (mine == life) {
                kill();
                returnsAfter(Duration.ofMillis(200));
              }
            });
  }

  private boolean faulty() {
    var faults = cluster.options().faults();
    return faults.contains(Fault.SYNC_FAILURE) || faults.contains(Fault.DISK_FULL);
  }

  private static boolean isEnvironment(@Nullable Throwable cause) {
    for (Throwable one = cause; one != null; one = one.getCause()) {
      if (one instanceof IOException) {
        return !(one instanceof DamagedFileException); // lost writes must not look like corruption
      }
    }
    return false;
  }

  private Simulation simulation() {
    return cluster.simulation();
  }
}
