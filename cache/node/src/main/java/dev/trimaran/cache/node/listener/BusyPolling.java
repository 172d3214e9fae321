package dev.trimaran.cache.node.listener;

import io.netty.channel.SelectStrategy;
import io.netty.util.IntSupplier;
import java.util.function.LongSupplier;

/**
 * Polls the sockets in a busy loop for a short time before the event loop goes to sleep. The next
 * request of a client that sends one at a time often arrives sooner than a thread can sleep and
 * wake up. With many active clients, the loop does not poll: their requests then accumulate while
 * it wakes up, and are served together for less CPU time.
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

  /** The loop polls if this many reads came from at most {@link #FEW_CLIENTS} clients. */
  static final int SAMPLED_READS = 64;

  static final int FEW_CLIENTS = 8;

  private final LongSupplier nanoTime;
  private final boolean hasSpareProcessor;
  private boolean polling;
  private long sinceNanos;
  private int failedPolls;
  private int pollsToSkip;
  private int reads;
  private long clientBits;
  private boolean hasManyClients;

  /** Creates the strategy. On a single processor, polling would starve other threads. */
  BusyPolling(LongSupplier nanoTime, boolean hasSpareProcessor) {
    this.nanoTime = nanoTime;
    this.hasSpareProcessor = hasSpareProcessor;
  }

  /** Returns the strategy for an epoll loop. */
  public static BusyPolling create() {
    return new BusyPolling(System::nanoTime, Runtime.getRuntime().availableProcessors() > 1);
  }

  /** Counts a read from the client with this hash code. */
  void countRead(int client) {
    clientBits |= 1L << client;
    if (++reads == SAMPLED_READS) {
      hasManyClients = Long.bitCount(clientBits) > FEW_CLIENTS;
      polling &= !hasManyClients;
      reads = 0;
      clientBits = 0;
    }
  }

  /** Returns the number of ready sockets, or {@link #SELECT} if the thread should sleep. */
  @Override
  public int calculateStrategy(IntSupplier select, boolean hasTasks) throws Exception {
    if (hasManyClients || !hasSpareProcessor) {
      return hasTasks ? select.get() : SELECT;
    }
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
