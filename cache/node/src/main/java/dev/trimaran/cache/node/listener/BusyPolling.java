package dev.trimaran.cache.node.listener;

import io.netty.channel.DefaultSelectStrategyFactory;
import io.netty.channel.SelectStrategy;
import io.netty.channel.SelectStrategyFactory;
import io.netty.util.IntSupplier;
import java.util.function.LongSupplier;

/**
 * Polls the sockets in a busy loop for a short time before the event loop goes to sleep. Under
 * load, the next request often arrives sooner than a thread can sleep and wake up.
 *
 * <p>If a polling period finds no request, the event loop skips polling the next time it is idle.
 * The number of skipped periods roughly doubles after each further unsuccessful period, so an idle
 * server uses almost no CPU.
 */
public final class BusyPolling implements SelectStrategy {

  static final long POLL_NANOS = 50_000;

  /**
   * The cap on the number of consecutive unsuccessful polling periods that are counted. At this
   * count, 127 periods are skipped between attempts.
   */
  static final int MAX_FAILED_POLLS = 7;

  private final LongSupplier nanoTime;
  private boolean polling;
  private long sinceNanos;
  private int failedPolls;
  private int pollsToSkip;

  BusyPolling(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /**
   * Returns the strategy for epoll. Polling is disabled on a single processor, where it would
   * starve other threads.
   */
  public static SelectStrategyFactory factory() {
    return Runtime.getRuntime().availableProcessors() == 1
        ? DefaultSelectStrategyFactory.INSTANCE
        : () -> new BusyPolling(System::nanoTime);
  }

  /** Returns the number of ready sockets, or {@link #SELECT} if the thread should sleep. */
  @Override
  public int calculateStrategy(IntSupplier select, boolean hasTasks) throws Exception {
    int ready = select.get();
    if (ready > 0) {
      failedPolls = polling ? 0 : failedPolls;
      polling = false;
      return ready;
    }
    return hasTasks || shouldKeepPolling() ? 0 : SELECT;
  }

  private boolean shouldKeepPolling() {
    if (!polling) {
      if (pollsToSkip > 0) {
        pollsToSkip--;
        return false;
      }
      polling = true;
      sinceNanos = nanoTime.getAsLong();
      return true;
    }
    if (nanoTime.getAsLong() - sinceNanos < POLL_NANOS) {
      return true;
    }
    polling = false;
    failedPolls = Math.min(failedPolls + 1, MAX_FAILED_POLLS);
    pollsToSkip = (1 << failedPolls) - 1;
    return false;
  }
}
