package dev.trimaran.server.admission;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.MemoryPlan;
import dev.trimaran.base.memory.Purpose;
import java.util.Set;
import org.junit.jupiter.api.Test;

class UploadTurnsTest {

  @Test
  void anUploadThatMightNotFitWaitsUntilAnotherEndsOrIsSlow() {
    var pool = new MemoryAccount(MemoryPlan.of(64 << 20, Set.of())).pool(Purpose.REQUESTS);
    int maxBytes = (int) pool.availableBytes() + 1;
    var turns = new UploadTurns(pool);
    assertThat(turns.tryTake(maxBytes, 0)).isTrue();
    assertThat(turns.tryTake(maxBytes, 1)).isFalse();
    turns.release();
    assertThat(turns.tryTake(maxBytes, 2)).isTrue();
    assertThat(turns.tryTake(maxBytes, 1_000_000_000)).isTrue();
    assertThat(turns.tryTake(maxBytes, 1_000_000_001)).isFalse();
  }
}
