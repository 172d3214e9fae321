package dev.trimaran.server.admission;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.MemoryPlan;
import dev.trimaran.base.memory.Policy;
import dev.trimaran.base.memory.Purpose;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class UploadTurnsTest {

  @Test
  void anUploadThatMightNotFitWaitsUntilAnotherEndsOrIsSlow() {
    var account = new MemoryAccount(MemoryPlan.of(64 << 20, Set.of()));
    var pool = account.pool(Purpose.REQUESTS);
    var nanos = new AtomicLong();
    List<Runnable> tasks = new ArrayList<>();
    Runnable runGuard =
        () -> {
          List<Runnable> due = List.copyOf(tasks);
          tasks.clear();
          due.forEach(Runnable::run);
        };
    var turns = new UploadTurns(pool, account.guard(nanos::get, (delay, task) -> tasks.add(task)));
    List<Integer> granted = new ArrayList<>();
    List<UploadTurns.Turn> calls =
        IntStream.range(0, 5)
            .mapToObj(i -> turns.new Turn((int) pool.availableBytes() + 1, () -> granted.add(i)))
            .toList();
    assertThat(calls)
        .map(UploadTurns.Turn::tryTake)
        .containsExactly(true, false, false, false, false);
    calls.get(1).close();
    runGuard.run();
    assertThat(granted).isEmpty();

    calls.get(0).close();
    runGuard.run();
    assertThat(granted).containsExactly(2);

    nanos.addAndGet(Policy.UPLOAD_WAIT.toNanos());
    runGuard.run();
    assertThat(granted).containsExactly(2, 3);
  }
}
