package dev.trimaran.cache.node.shell;

import dev.trimaran.base.port.Clock;
import io.netty.channel.EventLoop;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Shares the event loop between clients and long work, such as a snapshot or mass expiry. Such work
 * consists of short <em>steps</em>, and each step submits the next. This class runs the steps of
 * all work in turn, a <em>slice</em> of time at once.
 *
 * <ol>
 *   <li><b>The sockets are read between any two slices.</b> A slice is therefore a timer. A task
 *       would not yield, because Netty keeps running tasks while there are any.
 *   <li><b>A slice takes a third of the time that it had to wait.</b> Busy clients therefore get
 *       three quarters of the loop, however deep their pipelines are, and the work always ends.
 *   <li><b>While requests arrive, a slice waits for at least a millisecond.</b> A client that
 *       awaits each reply would otherwise wait for a slice each time. On an idle node, short slices
 *       follow each other without a pause.
 *   <li><b>One long wait does not lead to a long slice.</b> Otherwise the slice would extend the
 *       pause that a slow command or a garbage collection has caused.
 * </ol>
 *
 * <p>All methods must be called on the event loop.
 */
final class BackgroundWork implements Executor {

  static final long MIN_SLICE_NANOS = 50_000;

  /** A longer wait counts only if the previous wait was as long (rule 4). */
  private static final long LONG_WAIT_NANOS = 6_000_000;

  private static final int CLIENT_TIME_RATIO = 3;
  private static final long BUSY_DELAY_MS = 1;

  private final EventLoop loop;
  private final Clock clock;
  private final Executor guard;
  private final LongSupplier requests;
  private final SequencedSet<Runnable> steps = new LinkedHashSet<>();
  private final Runnable slice = this::slice;

  /** Whether a slice is due or running. Invariant: true while {@link #steps} is not empty. */
  private boolean isActive;

  private long scheduledNanos;
  private long lastWaitNanos;
  private long lastRequests;

  /**
   * Creates the executor.
   *
   * @param guard runs a slice as soon as it may use the cache's data
   * @param requests counts the requests of clients
   */
  BackgroundWork(EventLoop loop, Clock clock, Executor guard, LongSupplier requests) {
    this.loop = loop;
    this.clock = clock;
    this.guard = guard;
    this.requests = requests;
  }

  /** Queues a step, unless it is already queued. */
  @Override
  public void execute(Runnable step) {
    steps.add(step);
    if (!isActive) {
      isActive = true;
      schedule(0);
    }
  }

  private void schedule(long delayMs) {
    scheduledNanos = clock.nanoTime();
    loop.schedule(() -> guard.execute(slice), delayMs, TimeUnit.MILLISECONDS);
  }

  private void slice() {
    long startNanos = clock.nanoTime();
    long waitNanos = startNanos - scheduledNanos;
    long countedNanos = Math.min(waitNanos, Math.max(lastWaitNanos, LONG_WAIT_NANOS));
    long sliceNanos = Math.max(MIN_SLICE_NANOS, countedNanos / CLIENT_TIME_RATIO);
    lastWaitNanos = waitNanos;
    long usedNanos;
    // A clock that does not advance, as in a simulation, ends the slice after one step.
    do {
      steps.removeFirst().run();
      usedNanos = clock.nanoTime() - startNanos;
    } while (!steps.isEmpty() && usedNanos > 0 && usedNanos < sliceNanos);
    isActive = !steps.isEmpty();
    if (isActive) {
      schedule(requests.getAsLong() == lastRequests ? 0 : BUSY_DELAY_MS);
    }
    lastRequests = requests.getAsLong();
  }
}
