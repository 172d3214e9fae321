package dev.trimaran.raft.node.driver;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Clock;
import dev.trimaran.raft.core.model.Input;
import dev.trimaran.raft.core.model.Refusal;
import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.core.model.View;
import dev.trimaran.raft.node.requests.Failure;
import dev.trimaran.raft.node.requests.Failures;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Handles leadership transfers and graceful shutdown. A shutdown has three steps: the node
 * transfers leadership if it is the leader, waits for pending log writes, and stops. This class
 * runs on the node's main event loop; only {@link #isStopped} is thread-safe.
 */
public final class GracefulShutdown {

  private enum Phase {
    RUNNING,
    HANDING_OVER,
    DRAINING,
    STOPPED
  }

  private static final long TRANSFER_RETRY_NANOS = Duration.ofMinutes(1).toNanos();

  private final Clock clock;
  private final Failures failures;
  private final long timeoutNanos;
  private final Consumer<Input> step;
  private final BooleanSupplier drained;
  private final Runnable stop;
  private final Map<Long, CompletableFuture<Void>> transfers = new HashMap<>();
  private final Deque<NodeId> transferTargets = new ArrayDeque<>();
  private volatile Phase phase = Phase.RUNNING;
  private long deadline;
  private long lastId;
  private boolean transferInProgress;

  /**
   * The earliest time at which a leader with a full disk may start another round of transfer
   * attempts.
   */
  private long nextTransferAttempt;

  /** The parts of the node that a shutdown uses. */
  record Context(Consumer<Input> step, BooleanSupplier drained, Runnable stop) {}

  GracefulShutdown(Clock clock, Failures failures, long timeoutNanos, Context context) {
    this.clock = clock;
    this.failures = failures;
    this.nextTransferAttempt = clock.nanoTime();
    this.timeoutNanos = timeoutNanos;
    this.step = context.step();
    this.drained = context.drained();
    this.stop = context.stop();
  }

  boolean isClosing() {
    return phase != Phase.RUNNING;
  }

  boolean isStopped() {
    return phase == Phase.STOPPED;
  }

  void markStopped() {
    phase = Phase.STOPPED;
    RuntimeException cause = failures.of(Failure.STOPPED, "the node has stopped");
    transfers.values().forEach(future -> future.completeExceptionally(cause));
    transfers.clear();
  }

  public void transfer(NodeId target, CompletableFuture<Void> future) {
    long id = ++lastId;
    transfers.put(id, future);
    step.accept(new Input.TransferRequested(id, target));
  }

  void transferEnded(long id, @Nullable Refusal failure) {
    CompletableFuture<Void> future = transfers.remove(id);
    if (future == null) {
      return;
    }
    if (failure == null) {
      future.complete(null);
    } else {
      String reason =
          failure == Refusal.NO_LEADER ? "this node is not the leader" : failure.toString();
      future.completeExceptionally(
          failures.of(Failure.TRANSFER, "leadership was not transferred: " + reason));
    }
  }

  public void begin(View view) {
    if (phase != Phase.RUNNING) {
      return;
    }
    phase = Phase.HANDING_OVER;
    deadline = clock.nanoTime() + timeoutNanos;
    findTransferTargets(view);
  }

  private void findTransferTargets(View view) {
    transferTargets.clear();
    for (NodeId voter : view.configuration().voters()) {
      if (!voter.equals(view.self())) {
        transferTargets.add(voter);
      }
    }
  }

  /**
   * Tries to transfer leadership to another voter, because a leader with a full disk cannot accept
   * writes. This method is called periodically while the disk is full. Each voter is tried at most
   * once per minute, so that leadership does not keep moving between nodes whose disks are all
   * full.
   */
  void transferOnFullDisk(View view) {
    if (phase != Phase.RUNNING || view.role() != Role.LEADER) {
      return;
    }
    if (clock.nanoTime() - nextTransferAttempt >= 0) {
      nextTransferAttempt = clock.nanoTime() + TRANSFER_RETRY_NANOS;
      findTransferTargets(view);
    }
    if (!transferInProgress && !transferTargets.isEmpty()) {
      startTransfer(transferTargets.remove());
    }
  }

  /** Advances a shutdown that is in progress. Called after each iteration of the event loop. */
  void advance(View view) {
    if (phase == Phase.RUNNING || phase == Phase.STOPPED) {
      return;
    }
    boolean timedOut = clock.nanoTime() - deadline >= 0;
    if (phase == Phase.HANDING_OVER) {
      if (view.role() != Role.LEADER
          || timedOut
          || (transferTargets.isEmpty() && !transferInProgress)) {
        phase = Phase.DRAINING;
      } else if (!transferInProgress) {
        startTransfer(transferTargets.remove());
      }
    }
    if (phase == Phase.DRAINING && (drained.getAsBoolean() || timedOut)) {
      stop.run();
    }
  }

  private void startTransfer(NodeId successor) {
    transferInProgress = true;
    CompletableFuture<Void> done = new CompletableFuture<>();
    done.whenComplete((nothing, failure) -> transferInProgress = false);
    transfer(successor, done);
  }
}
