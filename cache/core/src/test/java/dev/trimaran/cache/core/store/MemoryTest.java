package dev.trimaran.cache.core.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.random.SeededRandomness;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Memory per entry, according to the store's accounting, which the property test verifies. */
@Tag("slow")
class MemoryTest {

  private static final int COUNT = 1_000_000;
  private static final int PAYLOAD = 10 + 32;

  private static double overhead(Stores stores, double payload) {
    return (double) stores.store.usedBytes() / stores.keys.size() - payload;
  }

  /** Measures at many sizes during growth, not only when the index happens to be full. */
  @Test
  void theOverheadPerEntryIsUnder36Bytes() {
    Stores stores = new Stores(StoreConfig.defaults());
    for (int i = 1; i <= COUNT; i++) {
      stores.set(i, 32);
      if (i >= 100_000 && i % 10_000 == 0) {
        assertThat(overhead(stores, PAYLOAD)).as("at %d", i).isLessThan(36);
      }
    }
  }

  @Test
  void theOverheadPerEntryWithATtlIsUnder36Bytes() {
    SeededRandomness dice = new SeededRandomness(1);
    Stores stores = new Stores(StoreConfig.defaults());
    for (int i = 0; i < COUNT; i++) {
      stores.set(i, 32, Stores.BEGIN + 1 + dice.nextInt(3_600_000));
    }
    assertThat(overhead(stores, PAYLOAD)).isLessThan(36);
  }

  /** Overwrites values with lengths of up to 63 bytes, which fragments the slabs. */
  @Test
  void theOverheadPerEntryStaysUnder41BytesAfterOverwrites() {
    SeededRandomness dice = new SeededRandomness(2);
    Stores stores = new Stores(StoreConfig.defaults());
    int count = COUNT / 4;
    for (int i = 0; i < 8 * count; i++) {
      stores.store.now(Stores.BEGIN + i / 1000);
      stores.set(dice.nextInt(count), dice.nextInt(64));
    }
    assertThat(overhead(stores, 10 + 31.5)).isLessThan(41);
    Inspection.check(stores.store);
  }

  @Test
  void aNewDatabaseIsSmallAndAnEmptiedDatabaseReleasesMemory() {
    Stores stores = new Stores(StoreConfig.defaults());
    assertThat(stores.store.usedBytes()).isLessThan(2_000);
    for (int i = 0; i < COUNT / 4; i++) {
      stores.set(i, 32, Stores.BEGIN + 10_000);
    }
    for (int i = 0; i < COUNT / 4; i++) {
      stores.store.now(Stores.BEGIN);
      assertThat(stores.remove(i)).isTrue();
    }
    stores.store.now(Stores.BEGIN);
    assertThat(stores.store.usedBytes()).isLessThan(600_000);
    for (int i = 0; i < COUNT / 4; i++) {
      stores.set(i, 32, Stores.BEGIN + 10_000);
    }
    stores.keys.clear();
    assertThat(stores.store.usedBytes()).isLessThan(600_000);
    Inspection.check(stores.store);
  }

  /** Removes about 90% of the keys at random. The remaining keys must not pin all slabs. */
  @Test
  void fragmentedSlabsAreCompacted() {
    SeededRandomness dice = new SeededRandomness(3);
    Stores stores = new Stores(StoreConfig.defaults());
    int count = COUNT / 4;
    for (int i = 0; i < count; i++) {
      stores.set(i, 32);
    }
    for (int i = 0; i < 3 * count; i++) {
      stores.store.now(Stores.BEGIN + i / 1000);
      if (dice.nextInt(10) > 0) {
        stores.remove(dice.nextInt(count));
      }
    }
    for (int i = 0; i < 1000; i++) {
      stores.store.now(Stores.BEGIN + count + i);
    }
    assertThat(stores.keys.size()).isLessThan(count / 5);
    assertThat(overhead(stores, PAYLOAD)).isLessThan(60);
    Inspection.check(stores.store);
  }
}
