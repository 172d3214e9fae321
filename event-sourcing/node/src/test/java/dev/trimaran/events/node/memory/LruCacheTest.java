package dev.trimaran.events.node.memory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.memory.MemoryAccount;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LruCacheTest {
  @Test
  void keepsAUsedValueAndTheNewestValueWithinItsShare() {
    var cache = new LruCache<Integer, String>(new CacheShare(MemoryAccount.forRoles(), 1, 4000));
    for (int key = 0; key < 100; key++) {
      cache.put(key, "value", 1000);
      assertThat(cache.get(0)).isNotNull();
    }
    assertThat(IntStream.range(0, 100).filter(key -> cache.get(key) != null))
        .containsExactly(0, 98, 99);
  }
}
