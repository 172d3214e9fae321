package dev.trimaran.cache.core.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.core.model.Slots;
import dev.trimaran.cache.core.store.eviction.Policy;
import dev.trimaran.testsupport.Seeds;
import dev.trimaran.testsupport.Soak;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Applies the same random operations to a store and to maps, and compares the results. */
@Tag("seeded")
@Tag("soak")
class StorePropertyTest {

  private static final int STEPS = Soak.size(40_000, 200_000);
  private static final int SEEDS = 4;
  private static final int MIN_SCANS = 5;
  private static final int MIN_EXPIRED = 1000;

  private static void live(StoreConfig config, int keys, int seeds) {
    Seeds.forEach(
        seeds,
        seed -> {
          RandomStoreRun life = new RandomStoreRun(seed, config, keys);

          // Some seeds need more steps to fill the store, or to let enough keys expire.
          boolean mustEvict = config.maxBytes() > 0 && canEvict(config);
          for (int i = 0; i < (hasCoverage(life, mustEvict) ? STEPS : 20 * STEPS); i++) {
            life.step();
            if (i % 10_000 == 0) {
              life.checkAll();
            }
          }
          life.checkAll();

          assertThat(life.scans).isGreaterThan(MIN_SCANS);
          assertThat(life.model.expired).isGreaterThan(MIN_EXPIRED);
          assertThat(life.model.evicted > 0).isEqualTo(mustEvict);
        });
  }

  private static boolean hasCoverage(RandomStoreRun run, boolean mustEvict) {
    return run.scans > MIN_SCANS
        && run.model.expired > MIN_EXPIRED
        && (run.model.evicted > 0 || !mustEvict);
  }

  private static boolean canEvict(StoreConfig config) {
    return config.policy() != Policy.NOEVICTION;
  }

  @Test
  @Tag("slow")
  void randomOperationsMatchAMapModel() {
    live(RandomStoreRun.config(), 2_000, SEEDS);
  }

  @Test
  void aSmallStoreMatchesAMapModel() {
    live(RandomStoreRun.config(), 20, SEEDS / 2);
  }

  @Test
  void aShardedStoreMatchesAMapModel() {
    live(
        RandomStoreRun.config().withSharing(new StoreConfig.Sharing(new Slots(Slots.SHARDED), 7)),
        500,
        SEEDS / 2);
  }

  @ParameterizedTest
  @EnumSource(Policy.class)
  @Tag("slow")
  void aStoreWithAMemoryLimitMatchesAMapModelExceptForEvictions(Policy policy) {
    live(RandomStoreRun.config().withMaxBytes(1 << 20).withPolicy(policy), 2_000, 1);
  }
}
