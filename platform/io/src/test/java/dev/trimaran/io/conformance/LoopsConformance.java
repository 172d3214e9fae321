package dev.trimaran.io.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.port.Loops;
import dev.trimaran.base.port.Loops.Loop;
import dev.trimaran.base.port.Poller;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;

/** Conformance tests for {@link Loops}. */
public abstract class LoopsConformance {

  private static final long NANOS_PER_MILLI = 1_000_000;

  /**
   * A poller that records the time of each poll. A given function computes the time of the next
   * poll.
   */
  private static final class CountingPoller implements Poller {
    private final LongUnaryOperator nextPollTime;
    private final List<Long> times = new ArrayList<>();

    CountingPoller(LongUnaryOperator nextPollTime) {
      this.nextPollTime = nextPollTime;
    }

    @Override
    public synchronized long poll(long nowNanos) {
      times.add(nowNanos);
      return nextPollTime.applyAsLong(nowNanos);
    }

    synchronized int count() {
      return times.size();
    }

    synchronized long gap(int index) {
      return times.get(index) - times.get(index - 1);
    }
  }

  private final List<Throwable> failures = new ArrayList<>();

  /** Returns the implementation under test, which must be the same instance throughout a test. */
  protected abstract Loops loops();

  /**
   * Waits until {@code condition} is true, and fails the test on a timeout. The condition must then
   * stay true, because an implementation may only sample it.
   */
  protected abstract void await(BooleanSupplier condition);

  private Loop start(Poller poller) {
    return loops().start("loop", poller, this::failed);
  }

  private synchronized void failed(Throwable cause) {
    failures.add(cause);
  }

  private synchronized List<Throwable> failures() {
    return List.copyOf(failures);
  }

  @Test
  void pollsAfterStartingAndThenWhenDue() {
    CountingPoller poller = new CountingPoller(now -> now + 5 * NANOS_PER_MILLI);
    Loop loop = start(poller);
    await(() -> poller.count() >= 4);
    loop.stop();
    for (int i = 1; i < 4; i++) {
      assertThat(poller.gap(i)).isGreaterThanOrEqualTo(5 * NANOS_PER_MILLI);
    }
  }

  @Test
  void anIdleLoopPollsWhenWoken() {
    CountingPoller poller = new CountingPoller(now -> Poller.IDLE);
    Loop loop = start(poller);
    await(() -> poller.count() == 1);
    loop.wake();
    await(() -> poller.count() >= 2);
    loop.stop();
    assertThat(poller.count()).isEqualTo(2);
  }

  @Test
  void aPollerThatIsDueIsPolledAgainAtOnce() {
    CountingPoller poller = new CountingPoller(now -> now);
    Loop loop = start(poller);
    await(() -> poller.count() > 50);
    loop.stop();
  }

  @Test
  void aWakeDuringAPollIsNotLost() {
    List<Loop> loop = new ArrayList<>();
    CountingPoller poller =
        new CountingPoller(now -> {
          synchronized (loop) {
            loop.forEach(Loop::wake);
            loop.clear();
          }
          return Poller.IDLE;
        });
    Loop started = start(poller);
    await(() -> poller.count() == 1);
    synchronized (loop) {
      loop.add(started);
    }
    started.wake();
    await(() -> poller.count() == 3);
    started.stop();
  }

  @Test
  void aStoppedLoopIsNeverPolledAgain() {
    CountingPoller poller = new CountingPoller(now -> now + NANOS_PER_MILLI);
    Loop loop = start(poller);
    await(() -> poller.count() > 1);
    loop.stop();
    int count = poller.count();
    loop.wake();
    loop.stop();
    CountingPoller other = new CountingPoller(now -> now + 10 * NANOS_PER_MILLI);
    Loop otherLoop = start(other);
    await(() -> other.count() >= 3);
    otherLoop.stop();
    assertThat(poller.count()).isEqualTo(count);
  }

  @Test
  void aLoopMayStopItself() {
    List<Loop> self = new ArrayList<>();
    CountingPoller poller =
        new CountingPoller(now -> {
          synchronized (self) {
            self.forEach(Loop::stop);
          }
          return now + NANOS_PER_MILLI;
        });
    Loop loop = start(poller);
    synchronized (self) {
      self.add(loop);
    }
    loop.wake();
    await(() -> poller.count() >= 1);
    loop.stop();
    assertThat(failures()).isEmpty();
  }

  @Test
  void aPollerThatThrowsStopsItsLoop() {
    IllegalStateException cause = new IllegalStateException("on purpose");
    CountingPoller poller =
        new CountingPoller(now -> {
          throw cause;
        });
    Loop loop = start(poller);
    await(() -> failures().size() == 1);
    loop.wake();
    loop.stop();
    assertThat(failures()).containsExactly(cause);
    assertThat(poller.count()).isEqualTo(1);
  }
}
