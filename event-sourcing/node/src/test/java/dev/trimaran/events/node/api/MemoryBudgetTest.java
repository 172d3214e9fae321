package dev.trimaran.events.node.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** What calls hold is counted rightly while many take and give back. */
final class MemoryBudgetTest {

  private static final long MAX = 1_000_000;

  @Test
  void whoIsRefusedTakesNoRoomFromOthers() {
    MemoryBudget held = new MemoryBudget(MAX);
    var greedy =
        CompletableFuture.runAsync(() -> {
          MemoryBudget.Reservation share = held.newReservation();
          for (int i = 0; i < 1_000_000; i++) {
            assertFalse(share.tryReserve(MAX + 1));
          }
        });
    int refused = 0;
    MemoryBudget.Reservation share = held.newReservation();
    do {
      refused += share.tryReserve(MAX) ? 0 : 1;
      share.releaseAll();
    } while (!greedy.isDone());
    greedy.join();
    assertThat(refused).isZero();
  }
}
