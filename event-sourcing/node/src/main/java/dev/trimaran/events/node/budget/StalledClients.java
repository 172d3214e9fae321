package dev.trimaran.events.node.budget;

import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.base.port.Clock;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Fails the calls of clients that hold memory without making progress, the largest first. A client
 * may pause for as long as it likes while no other request is denied memory.
 */
final class StalledClients {

  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** Progress within a message is not visible, so each MiB extends the timeout by half a second. */
  private static final long NANOS_PER_BYTE = 500;

  /** Stalled clients may keep the pool's allowance divided by this number. */
  private static final int TOLERATED_DIVISOR = 8;

  private static final long CHECK_NANOS = 250_000_000;

  private final MemoryPool pool;
  private final List<MemoryPool> competitors;
  private final Clock clock;
  private final Map<Claim, Wait> waits = new ConcurrentHashMap<>();

  /** Whether a thread checks the waits. It runs only while there are any. */
  private final AtomicBoolean watching = new AtomicBoolean();

  private record Wait(long sinceNanos, Consumer<BusyException> evict) {}

  private record Stall(Claim claim, Wait cause, long bytes) {}

  StalledClients(MemoryAccount account, Purpose purpose, Clock clock) {
    this.pool = account.pool(purpose);
    this.competitors =
        Stream.of(Purpose.values())
            .filter(each -> each.kind() == purpose.kind())
            .map(account::pool)
            .toList();
    this.clock = clock;
  }

  void add(Claim claim, Consumer<BusyException> evict) {
    waits.put(claim, new Wait(clock.nanoTime(), evict));
    startWatching();
  }

  void remove(Claim claim) {
    waits.remove(claim);
  }

  private void startWatching() {
    if (!watching.get() && !waits.isEmpty() && watching.compareAndSet(false, true)) {
      Thread.ofVirtual().name("stalled-clients").start(this::watch);
    }
  }

  private void watch() {
    try {
      do {
        long denials = denials();
        LockSupport.parkNanos(CHECK_NANOS);
        if (denials() > denials || pool.excessBytes() > 0) {
          evict();
        }
      } while (!waits.isEmpty());
    } finally {
      watching.set(false);
      startWatching();
    }
  }

  private long denials() {
    return competitors.stream().mapToLong(MemoryPool::denials).sum();
  }

  void evict() {
    long now = clock.nanoTime();
    List<Stall> stalls =
        waits.entrySet().stream()
            .map(entry -> new Stall(entry.getKey(), entry.getValue(), entry.getKey().bytes()))
            .filter(stall ->
                now - stall.cause.sinceNanos > TIMEOUT.toNanos() + stall.bytes * NANOS_PER_BYTE)
            .sorted(Comparator.comparingLong(Stall::bytes).reversed())
            .toList();
    long excess =
        stalls.stream().mapToLong(Stall::bytes).sum() - pool.allowanceBytes() / TOLERATED_DIVISOR;
    for (int i = 0; i < stalls.size() && excess > 0; i++) {
      Stall stall = stalls.get(i);
      excess -= stall.bytes;
      if (waits.remove(stall.claim, stall.cause)) {
        stall.cause.evict.accept(
            new BusyException(
                "this node is too busy to hold "
                    + stall.bytes
                    + " bytes for a client that has stopped reading or sending: "
                    + pool.describeLimit()));
      }
    }
  }
}
