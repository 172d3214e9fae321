package dev.trimaran.base.memory;

import static dev.trimaran.base.memory.Purpose.CACHE_DATA;
import static dev.trimaran.base.memory.Purpose.EVENT_DATA;
import static dev.trimaran.base.memory.Purpose.KV_DATA;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MemoryAccountTest {

  private static final Set<Purpose> ALL_ROLES = Set.of(KV_DATA, CACHE_DATA, EVENT_DATA);
  private static final long MIB = 1 << 20;

  private final MemoryPlan plan = MemoryPlan.of(256 * MIB, ALL_ROLES);
  private final MemoryAccount account = new MemoryAccount(plan);
  private final MemoryPool clients = account.pool(Purpose.CACHE_CLIENTS);

  @ParameterizedTest
  @ValueSource(longs = {64, 128, 256, 716, 4096, 65_536})
  void theSharesAddUpToLessThanTheHeap(long mebibytes) {
    long heap = mebibytes * MIB;
    for (Set<Purpose> roles :
        List.of(
            ALL_ROLES,
            Set.of(KV_DATA),
            Set.of(CACHE_DATA),
            Set.of(EVENT_DATA),
            Set.of(KV_DATA, CACHE_DATA),
            Set.of(KV_DATA, EVENT_DATA),
            Set.of(CACHE_DATA, EVENT_DATA))) {
      MemoryPlan shares = MemoryPlan.of(heap, roles);
      assertThat(shares.dataBytes() + shares.workBytes())
          .as("%s", roles)
          .isLessThan(heap - heap / 16 - 16 * MIB);
    }
  }

  @Test
  void dataMemoryLimitsMatchEarlierReleases() {
    assertThat(plan.kvBytes()).isEqualTo(44_739_242);
    assertThat(plan.cacheBytes()).isEqualTo(115_343_358);
    assertThat(MemoryPlan.of(256 * MIB, Set.of(KV_DATA)).kvBytes()).isEqualTo(89_478_485);
    assertThat(MemoryPlan.of(256 * MIB, Set.of(CACHE_DATA)).cacheBytes()).isEqualTo(174 * MIB);
  }

  @Test
  void clientsMayBorrowUnusedDataMemoryUntilTheDataGrows() {
    assertThat(clients.tryReserve(plan.workBytes() + 50 * MIB)).isTrue();
    assertThat(clients.excessBytes()).isZero();

    ALL_ROLES.forEach(data -> account.pool(data).add(plan.dataBytes(data)));

    assertThat(clients.excessBytes()).isEqualTo(50 * MIB);
  }

  @Test
  void largeReservationsFailFirstAndEssentialReservationsLast() {
    assertThat(clients.tryReserve(clients.availableBytes())).isTrue();
    assertThat(clients.tryReserve(MemoryPool.SMALL_BYTES + 1)).isFalse();
    int small = 0;
    while (clients.tryReserve(1024)) {
      small++;
    }
    int essential = 0;
    while (clients.tryReserveEssential(1024)) {
      essential++;
    }

    assertThat(List.of(small, essential)).allMatch(count -> count > 1000);
    assertThat(clients.usedBytes()).isLessThan(account.limitBytes(Purpose.Kind.WORK));
    assertThat(clients.denials()).isEqualTo(3);
  }

  @Test
  void aPoolKeepsItsMinimumWhenAnotherPoolFillsTheHeap() {
    clients.add(plan.heapBytes());
    MemoryPool calls = account.pool(Purpose.KV_CALLS);

    assertThat(calls.tryReserve(MIB)).isTrue();
    assertThat(calls.tryReserve(MIB)).isFalse();
    assertThat(calls.excessBytes()).isZero();
  }

  @Test
  void cachesMustReleaseMemoryBeforeClientsDo() {
    MemoryPool cache = account.pool(Purpose.EVENT_CACHES);
    assertThat(cache.tryReserve(cache.availableBytes())).isTrue();
    assertThat(clients.tryReserve(clients.availableBytes())).isTrue();

    assertThat(cache.excessBytes()).isGreaterThan(cache.usedBytes() / 2);
    assertThat(clients.excessBytes()).isZero();
  }

  @Test
  void workingMemoryRemainsAvailableWhenDataExceedsItsShare() {
    account.pool(CACHE_DATA).add(plan.heapBytes());

    assertThat(account.pool(CACHE_DATA).tryReserve(1)).isFalse();
    assertThat(clients.tryReserve(4 * MIB)).isTrue();
  }

  @Test
  void aClosedReservationStaysEmpty() {
    Reservation reservation = clients.newReservation();
    reservation.set(100);
    reservation.release(30);
    assertThat(clients.usedBytes()).isEqualTo(70);

    reservation.close();
    reservation.add(5);
    reservation.set(7);
    reservation.release(9);
    reservation.close();

    assertThat(reservation.tryReserve(1)).isFalse();
    assertThat(account.usedBytes(Purpose.Kind.WORK)).isZero();
  }
}
