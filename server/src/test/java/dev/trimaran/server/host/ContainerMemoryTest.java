package dev.trimaran.server.host;

import static dev.trimaran.base.memory.Purpose.CACHE_DATA;
import static dev.trimaran.base.memory.Purpose.EVENT_DATA;
import static dev.trimaran.base.memory.Purpose.KV_DATA;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.memory.MemoryPlan;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.server.config.ServerConfig.Role;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContainerMemoryTest {

  private static final Set<Role> ALL = Set.of(Role.values());

  @ParameterizedTest
  @CsvSource({"256, true", "512, true", "512, false", "1024, false", "1536, false", "8192, false"})
  void theDefaultHeapFitsAndIsEnoughForTheRoles(long limitMib, boolean isOnlyCache) {
    Set<Role> roles = isOnlyCache ? Set.of(Role.CACHE) : ALL;
    var container = new ContainerMemory(limitMib << 20, true);
    long heapBytes = container.defaultHeapBytes(roles);
    assertThat(container.warning(roles, heapBytes)).isEmpty();
    assertThat(NodeMemory.warning(roles, heapBytes)).isEmpty();
  }

  @Test
  void warnsOfAHeapThatCannotFit() {
    assertThat(new ContainerMemory(512 << 20, false).warning(ALL, 400 << 20).orElseThrow())
        .contains("limit of 512 MiB", "grow to 400 MiB", "remove the heap size");
  }

  @ParameterizedTest
  @CsvSource({"512, false", "850, true", "1024, true"})
  void theStoresKeepTheSharesThatEarlierImagesGaveThem(long limitMib, boolean fitsCache) {
    Set<Purpose> data = Set.of(KV_DATA, CACHE_DATA, EVENT_DATA);
    var container = new ContainerMemory(limitMib << 20, true);
    MemoryPlan earlier = MemoryPlan.of(container.maxDefaultHeapBytes(), data);
    MemoryPlan plan = container.plan(container.defaultHeapBytes(ALL), data);
    assertThat(plan.kvBytes()).isEqualTo(earlier.kvBytes());
    assertThat(plan.cacheBytes() == earlier.cacheBytes()).isEqualTo(fitsCache);
    assertThat(plan.workBytes()).isGreaterThan(32 << 20);
    assertThat(plan.dataBytes() + plan.workBytes()).isLessThan(plan.heapBytes() - (40 << 20));
  }
}
