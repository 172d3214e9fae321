package dev.trimaran.events.node.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.MemoryPlan;
import dev.trimaran.base.memory.Purpose;
import org.junit.jupiter.api.Test;

final class SizedCacheTest {

  @Test
  void evictsTheLeastRecentlyUsedBytesAndOmitsAnOversizedValue() {
    var account = new MemoryAccount(new MemoryPlan(256 << 20, 0, 0, 0, 48 << 20, 16 << 20));
    var cache = new SizedCache<Integer>(account);
    cache.put("a", 1, 400_000);
    cache.put("b", 2, 400_000);
    assertThat(cache.get("a")).isOne();
    cache.put("c", 3, 400_000);
    assertThat(cache.get("b")).isNull();
    cache.put("c", 4, 2_000_000);
    assertThat(cache.get("c")).isNull();
    assertThat(cache.get("a")).isOne();
    assertThat(account.pool(Purpose.EVENT_CACHES).usedBytes()).isBetween(400_000L, 401_000L);
  }
}
