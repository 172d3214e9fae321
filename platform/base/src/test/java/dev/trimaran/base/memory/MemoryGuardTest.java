package dev.trimaran.base.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.memory.MemoryQueue.Line;
import dev.trimaran.base.memory.MemoryQueue.Waiter;
import dev.trimaran.testsupport.Seeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs bursts of clients against the guard, in virtual time. */
class MemoryGuardTest {

  private record Task(long dueNanos, long number, Runnable action) {}

  private final PriorityQueue<Task> tasks =
      new PriorityQueue<>(Comparator.comparingLong(Task::dueNanos).thenComparingLong(Task::number));
  private final MemoryAccount account = new MemoryAccount(MemoryPlan.of(64 << 20, Set.of()));
  private final MemoryPool pool = account.pool(Purpose.REQUESTS);
  private final long capacity = pool.availableBytes();
  private final MemoryGuard guard = account.guard(() -> this.nowNanos, this::schedule);
  private final Line small = new Line(pool);
  private final Line large = new Line(pool);
  private final List<Client> clients = new ArrayList<>();
  private long nowNanos;
  private long taskCount;
  private long deniedNanos = Long.MIN_VALUE / 2;

  static LongStream seeds() {
    return Seeds.range(40);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void everyWaiterIsServedAndNothingLeaks(long seed) {
    var random = new Random(seed);
    for (int i = 0; i < 300; i++) {
      long bytes =
          1 + random.nextLong(random.nextBoolean() ? MemoryPool.SMALL_BYTES : capacity / 2);
      var client = new Client(bytes, random.nextInt(8) == 0 ? 0 : 1 + random.nextInt(8));
      long arrivalMs = random.nextInt(3) * 300_000L + random.nextInt(2000);
      schedule(Duration.ofMillis(arrivalMs), client::arrive);
      if (random.nextInt(10) == 0) {
        schedule(Duration.ofMillis(arrivalMs + random.nextInt(5000)), client::leave);
      }
    }
    runFor(Duration.ofMinutes(20));

    assertThat(clients).allMatch(each -> each.isGranted || each.memory.isClosed());
    assertThat(clients).anyMatch(each -> each.isEvicted);
    clients.forEach(Client::leave);
    runFor(Duration.ofSeconds(1));
    assertThat(account.usedBytes(Purpose.Kind.WORK)).isZero();
    assertThat(tasks).as("an idle guard's tasks").isEmpty();
  }

  @Test
  void stalledClientsStayUntilTheirMemoryIsNeededAndTheLargestGoesFirst() {
    var smaller = new Client(capacity / 4, 0);
    var larger = new Client(capacity / 2, 0);
    smaller.arrive();
    larger.arrive();
    runFor(Duration.ofMinutes(1));
    assertThat(clients).noneMatch(each -> each.isEvicted);

    var next = new Client(capacity / 3, 1);
    next.arrive();
    runFor(Duration.ofSeconds(1));
    assertThat(next.isGranted).isTrue();
    assertThat(clients).filteredOn(each -> each.isEvicted).containsExactly(larger);
  }

  @Test
  void releasingMoreThanWasReservedIsABug() {
    Reservation memory = pool.newReservation();
    memory.add(10);
    assertThatThrownBy(() -> memory.release(11)).hasMessageContaining("no more is released");
    memory.close();
    assertThatThrownBy(() -> pool.release(1)).hasMessageContaining("no more is released");
  }

  private void schedule(Duration delay, Runnable action) {
    tasks.add(new Task(nowNanos + delay.toNanos(), taskCount++, action));
  }

  private void runFor(Duration duration) {
    long endNanos = nowNanos + duration.toNanos();
    while (!tasks.isEmpty() && tasks.element().dueNanos() <= endNanos) {
      Task next = tasks.remove();
      nowNanos = next.dueNanos();
      next.action().run();
    }
    nowNanos = endNanos;
  }

  /** Takes memory, and leaves after some steps. Without steps, it stalls forever. */
  private final class Client implements Holder, MemoryQueue.Request {
    final Reservation memory = pool.newReservation();
    final long bytes;
    final int steps;
    final List<Waiter> places = new ArrayList<>();
    int progress;
    boolean isGranted;
    boolean isEvicted;

    Client(long bytes, int steps) {
      this.bytes = bytes;
      this.steps = steps;
      clients.add(this);
    }

    void arrive() {
      Line line = bytes <= MemoryPool.SMALL_BYTES ? small : large;
      if (line.isEmpty() && tryGrant(false)) {
        decided(true);
      } else {
        places.add(guard.await(line, bytes, Policy.REQUEST_WAIT, this));
      }
    }

    void leave() {
      places.forEach(Waiter::cancel);
      memory.close();
    }

    @Override
    public boolean tryGrant(boolean isLastAttempt) {
      boolean fits = memory.tryReserve(bytes);
      deniedNanos = fits ? deniedNanos : nowNanos;
      return fits;
    }

    @Override
    public void decided(boolean wasGranted) {
      assertThat(wasGranted).as("a request that fits alone is served").isTrue();
      isGranted = true;
      guard.watch(this, Policy.Stall.HEADERS);
      for (int i = 1; i <= steps; i++) {
        schedule(Duration.ofMillis(150L * i), i < steps ? () -> progress++ : this::leave);
      }
    }

    @Override
    public long heldBytes() {
      return memory.bytes();
    }

    @Override
    public long progress() {
      return progress;
    }

    @Override
    public void evict() {
      assertThat(steps).as("the steps of an evicted client").isZero();
      assertThat(nowNanos - deniedNanos <= Policy.TICK.toNanos() || pool.availableBytes() == 0)
          .as("memory was just denied, or none is left")
          .isTrue();
      isEvicted = true;
      leave();
    }
  }
}
