package dev.trimaran.cache.core.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.core.model.Slots;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A store with one shard is divided into 256. */
class DivisionTest {
  @ParameterizedTest
  @ValueSource(ints = {0, 700, 400_000})
  void keepsEveryEntryInAboutTheSameMemory(int keys) {
    Stores node =
        new Stores(StoreConfig.defaults().withSharing(new StoreConfig.Sharing(new Slots(1), 1)));
    ShardStore shards = node.store.shards();
    shards.setOwned(0, true);
    IntStream.range(0, keys).forEach(key -> node.set(key, 20));
    long before = node.store.usedBytes();
    shards.divide(new Slots(Slots.SHARDED));

    assertThat(node.store.usedBytes()).isLessThan(before + before / 50 + (100 << 10));
    Inspection.check(node.store);
    assertThat(shards.ownedCount()).isZero();
    assertThat(IntStream.range(0, Slots.SHARDED).mapToLong(shards::count).sum()).isEqualTo(keys);
    assertThat(IntStream.range(0, keys).filter(node::remove).count()).isEqualTo(keys);
    Inspection.check(node.store);
  }
}
