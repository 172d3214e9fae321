package dev.trimaran.events.node.api;

import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.MemoryPlan;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.base.memory.Reservation;
import dev.trimaran.base.port.Clock;
import dev.trimaran.events.node.budget.CallMemory;
import dev.trimaran.events.node.scavenge.ScavengeConfig;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A node whose calls have 8 MiB of heap and of direct memory, and timeouts that a test advances.
 */
final class SmallMemory implements Clock {

  static final int BYTES = 8 << 20;

  final MemoryAccount account =
      new MemoryAccount(new MemoryPlan(4L * BYTES, 0, 0, 128 << 10, BYTES, BYTES));

  private final AtomicLong nanos = new AtomicLong();

  ApiFixture start(Path directory) throws IOException {
    return new ApiFixture(
        directory, ScavengeConfig.DEFAULT, ApiFixture.LIMITS, new CallMemory(account, this));
  }

  long used(Purpose purpose) {
    return account.pool(purpose).usedBytes();
  }

  /** Takes all memory that a pool grants to ordinary requests. */
  Reservation exhaust(Purpose purpose) {
    Reservation taken = account.pool(purpose).newReservation();
    for (int bytes = BYTES; bytes > 0; ) {
      bytes = taken.tryReserve(bytes) ? bytes : bytes / 2;
    }
    return taken;
  }

  void awaitDenial(Purpose purpose) {
    long before = account.pool(purpose).denials();
    Await.until("a call waits for memory", () -> account.pool(purpose).denials() > before);
  }

  void awaitReleased() {
    for (Purpose purpose :
        List.of(Purpose.EVENT_CALLS, Purpose.SEND_BUFFERS, Purpose.EVENT_READ_AHEAD)) {
      Await.until(purpose.label() + " is released", () -> used(purpose) == 0);
    }
  }

  void pass(Duration time) {
    nanos.addAndGet(time.toNanos());
  }

  @Override
  public long nanoTime() {
    return nanos.get();
  }

  @Override
  public long currentTimeMillis() {
    return nanos.get() / 1_000_000;
  }
}
