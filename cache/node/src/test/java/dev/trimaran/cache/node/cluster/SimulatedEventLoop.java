package dev.trimaran.cache.node.cluster;

import dev.trimaran.base.port.Clock;
import dev.trimaran.base.port.Poller;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultChannelPromise;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.AbstractScheduledEventExecutor;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Ticker;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;

/**
 * A Netty event loop in virtual time. It has no thread: its tasks and timers run when the
 * simulation calls {@link #poll}.
 */
final class SimulatedEventLoop extends AbstractScheduledEventExecutor implements EventLoop, Poller {

  /** Tasks may submit further tasks. After this many generations, other nodes get a turn. */
  private static final int MAX_GENERATIONS = 3;

  private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
  private final Clock clock;
  private final Runnable wake;
  private final Ticker ticker;
  private boolean polling;

  /**
   * Creates a loop.
   *
   * @param wake asks the simulation to call {@link #poll} soon
   */
  SimulatedEventLoop(Clock clock, Runnable wake) {
    this.clock = clock;
    this.wake = wake;
    long originNanos = clock.nanoTime() - 1;
    ticker =
        new Ticker() {
          @Override
          public long initialNanoTime() {
            return originNanos;
          }

          @Override
          public long nanoTime() {
            return clock.nanoTime() - originNanos;
          }

          @Override
          public void sleep(long delay, TimeUnit unit) {
            throw new UnsupportedOperationException("a simulated loop cannot sleep");
          }
        };
  }

  @Override
  public long poll(long nowNanos) {
    polling = true;
    long now = ticker.nanoTime();
    for (Runnable due = pollScheduledTask(now); due != null; due = pollScheduledTask(now)) {
      tasks.add(due);
    }
    for (int generation = 0; generation < MAX_GENERATIONS; generation++) {
      for (int left = tasks.size(); left > 0; left--) {
        tasks.remove().run();
      }
    }
    polling = false;
    if (!tasks.isEmpty()) {
      return clock.nanoTime();
    }
    long next = nextScheduledTaskDeadlineNanos();
    return next < 0 ? IDLE : ticker.initialNanoTime() + next;
  }

  @Override
  public void execute(Runnable task) {
    tasks.add(task);
    if (!polling) {
      wake.run();
    }
  }

  @Override
  public Ticker ticker() {
    return ticker;
  }

  @Override
  public boolean inEventLoop(Thread thread) {
    return true;
  }

  @Override
  public EventLoopGroup parent() {
    return this;
  }

  @Override
  public EventLoop next() {
    return this;
  }

  @Override
  public ChannelFuture register(Channel channel) {
    return register(new DefaultChannelPromise(channel, this));
  }

  @Override
  public ChannelFuture register(ChannelPromise promise) {
    promise.channel().unsafe().register(this, promise);
    return promise;
  }

  @Override
  @Deprecated
  public ChannelFuture register(Channel channel, ChannelPromise promise) {
    return register(promise);
  }

  // The loop stops only when the simulation terminates its process.

  @Override
  public Future<?> shutdownGracefully(long quietPeriod, long timeout, TimeUnit unit) {
    throw new UnsupportedOperationException();
  }

  @Override
  @Deprecated
  public void shutdown() {
    throw new UnsupportedOperationException();
  }

  @Override
  public Future<?> terminationFuture() {
    return newPromise();
  }

  @Override
  public boolean awaitTermination(long timeout, TimeUnit unit) {
    return false;
  }

  @Override
  public boolean isShuttingDown() {
    return false;
  }

  @Override
  public boolean isShutdown() {
    return false;
  }

  @Override
  public boolean isTerminated() {
    return false;
  }
}
