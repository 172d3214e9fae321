package dev.trimaran.events.node.budget;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.MemoryPlan;
import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.io.SystemClock;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

final class PendingAppendTest {

  private static final int WORK_BYTES = 8 << 20;

  private final MemoryAccount account =
      new MemoryAccount(new MemoryPlan(64 << 20, 0, 0, 0, WORK_BYTES, WORK_BYTES));
  private final CallMemory memory = new CallMemory(account, new SystemClock());
  private final MemoryPool calls = account.pool(Purpose.EVENT_CALLS);

  @Test
  void rejectsEventsIfThereIsNotEnoughMemoryToCopyThem() {
    assertThatThrownBy(() -> memory.newAppend().reserve(WORK_BYTES / 3))
        .isInstanceOf(BusyException.class);
    assertThat(calls.usedBytes()).isZero();
  }

  @Test
  void waitsForAReadThatHoldsTheMemoryForItsCopies() {
    Claim page = memory.pages().newClaim();
    page.add(calls.availableBytes() - 500_000);
    PendingAppend append = memory.newAppend();
    append.reserve(400_000);
    CompletableFuture<String> result =
        append.write(() -> CompletableFuture.completedFuture("written"));
    assertThat(result).isNotDone();
    page.close();
    assertThat(result.join()).isEqualTo("written");
  }

  @Test
  void readsLeaveMemoryForFurtherEventsWhileALargeAppendIsBeingWritten() {
    memory.pages().newClaim().add(400_000);
    PendingAppend first = memory.newAppend();
    first.reserve(400_000);
    var write = new CompletableFuture<String>();
    CompletableFuture<String> result = first.write(() -> write);
    account.pool(Purpose.KV_CALLS).add(calls.availableBytes() - 700_000);

    assertThat(memory.pages().newClaim().tryReserve(400_000)).isFalse();
    memory.newAppend().reserve(400_000);
    write.complete("written");
    assertThat(result).isCompletedWithValue("written");
  }

  @Test
  void aCanceledAppendHoldsItsMemoryUntilItsWriteCompletes() {
    PendingAppend append = memory.newAppend();
    append.reserve(100_000);
    var write = new CompletableFuture<String>();
    CompletableFuture<String> result = append.write(() -> write);
    append.abandon();
    assertThat(calls.usedBytes()).isGreaterThan(100_000);
    write.complete("written");
    assertThat(result).isCompletedWithValue("written");
    assertThat(calls.usedBytes()).isZero();
  }

  @Test
  void aSmallAppendDoesNotOvertakeADelayedAppendOfTheSameCall() {
    var order = new AtomicInteger();
    Supplier<CompletableFuture<Integer>> write =
        () -> CompletableFuture.completedFuture(order.incrementAndGet());
    PendingAppend large = memory.newAppend();
    large.reserve(400_000);
    account.pool(Purpose.KV_CALLS).add(WORK_BYTES);
    CompletableFuture<Integer> first = large.write(write);
    CompletableFuture<Integer> second = memory.newAppend().writeAfter(large.submitted(), write);
    assertThat(order).hasValue(0);
    account.pool(Purpose.KV_CALLS).release(WORK_BYTES);
    assertThat(List.of(first.join(), second.join())).containsExactly(1, 2);
  }
}
