package dev.trimaran.raft.typed;

import dev.trimaran.base.port.Loops;
import dev.trimaran.base.port.Poller;
import dev.trimaran.raft.core.model.Role;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Makes the leader append the time to the log when a timer is due. The state decides which timers
 * an entry fires, so a surplus entry, such as one from a former leader, is harmless.
 */
final class TimerLoop implements Poller {

  /** The longest sleep, after which the loop notices a change of the wall clock. */
  private static final long MAX_SLEEP_MS = 1000;

  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final Replica<?, ?, ?> replica;
  private final Proposer<?, ?> proposer;
  private final CompletableFuture<Void> stopped;
  private final CompletableFuture<Loops.Loop> loop = new CompletableFuture<>();
  private CompletableFuture<?> pending = CompletableFuture.completedFuture(null);
  private long proposedNanos;

  private TimerLoop(Replica<?, ?, ?> replica, Proposer<?, ?> proposer) {
    this.replica = replica;
    this.proposer = proposer;
    this.stopped = proposer.raft().stopped();
  }

  /** Starts the loop, which the caller must stop. */
  static Loops.Loop start(Loops loops, Replica<?, ?, ?> replica, Proposer<?, ?> proposer) {
    var timers = new TimerLoop(replica, proposer);
    Loops.Loop loop = loops.start("typed-timers", timers, proposer.raft()::fail);
    timers.loop.complete(loop);
    replica.onTimerChange(loop::wake);
    proposer.raft().onRoleChange(view -> loop.wake());
    loop.wake();
    return loop;
  }

  @Override
  public long poll(long nowNanos) {
    long dueMs = replica.timerMs();
    if (!pending.isDone()
        || dueMs == Replica.NEVER
        || stopped.isDone()
        || proposer.raft().view().role() != Role.LEADER) {
      return IDLE;
    }
    long waitMs = dueMs - proposer.clock().now();
    if (waitMs > 0) {
      return nowNanos + TimeUnit.MILLISECONDS.toNanos(Math.min(waitMs, MAX_SLEEP_MS));
    }
    if (pending.isCompletedExceptionally() && nowNanos - proposedNanos < RETRY_NANOS) {
      return proposedNanos + RETRY_NANOS;
    }
    proposedNanos = nowNanos;
    pending = proposer.tick();
    pending.whenComplete((result, failure) -> loop.thenAccept(Loops.Loop::wake));
    return IDLE;
  }
}
