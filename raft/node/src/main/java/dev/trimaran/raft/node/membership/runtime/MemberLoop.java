package dev.trimaran.raft.node.membership.runtime;

import dev.trimaran.base.Durations;
import dev.trimaran.base.port.Clock;
import dev.trimaran.base.port.Loops;
import dev.trimaran.base.port.Poller;
import java.time.Duration;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** The membership's event loop. Tasks that are submitted after {@link #stop} never run. */
final class MemberLoop implements Poller, Executor {

  private record Timer(long dueNanos, Runnable task) {}

  private final Clock clock;
  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
  private final Queue<Timer> timers =
      new PriorityQueue<>((a, b) -> Long.signum(a.dueNanos() - b.dueNanos()));
  private volatile Loops.@Nullable Loop loop;
  private volatile boolean stopped;

  MemberLoop(Clock clock) {
    this.clock = clock;
  }

  void start(Loops loops, Loops.FailureHandler onFailure) {
    Loops.Loop started = loops.start("members", this, onFailure);
    loop = started;
    started.wake();
  }

  void stop() {
    stopped = true;
    Loops.Loop running = loop;
    if (running != null) {
      running.stop();
    }
  }

  long nanoTime() {
    return clock.nanoTime();
  }

  @Override
  public void execute(Runnable task) {
    if (stopped) {
      return;
    }
    tasks.add(task);
    Loops.Loop running = loop;
    if (running != null) {
      running.wake();
    }
  }

  /** Runs a task after a delay. Must be called on the loop. */
  void schedule(Duration delay, Runnable task) {
    timers.add(new Timer(clock.nanoTime() + Durations.nanos(delay), task));
  }

  /** Returns a future that completes after a delay. Must be called on the loop. */
  CompletableFuture<Void> delay(Duration delay) {
    CompletableFuture<Void> elapsed = new CompletableFuture<>();
    schedule(delay, () -> elapsed.complete(null));
    return elapsed;
  }

  /** Returns a future with the same outcome, whose callbacks run on the loop. */
  <T> CompletableFuture<T> resume(CompletableFuture<T> future) {
    return future.whenCompleteAsync((result, failure) -> {}, this);
  }

  @Override
  public long poll(long nowNanos) {
    while (!stopped) {
      Timer first = timers.peek();
      Runnable task =
          first != null && first.dueNanos() - nowNanos <= 0 ? timers.remove().task() : tasks.poll();
      if (task == null) {
        return first == null ? IDLE : first.dueNanos();
      }
      task.run();
    }
    return IDLE;
  }
}
