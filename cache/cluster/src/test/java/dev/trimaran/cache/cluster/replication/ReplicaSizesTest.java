package dev.trimaran.cache.cluster.replication;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.random.SeededRandomness;
import dev.trimaran.cache.core.model.Slots;
import dev.trimaran.cache.core.store.Store;
import dev.trimaran.cache.core.store.StoreConfig;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.keyspace.StoreListener;
import dev.trimaran.cache.core.store.keyspace.StringValue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ReplicaSizesTest {

  private static final int KEYS = 100_000;

  private static final class NoListener implements StoreListener {
    @Override
    public void expired(Keyspace keys, byte[] key, int offset, int length, long lateMs) {}

    @Override
    public void evicted(Keyspace keys, byte[] key, int offset, int length) {}
  }

  private final Store store =
      new Store(
          StoreConfig.defaults().withSharing(new StoreConfig.Sharing(new Slots(Slots.SHARDED), 1)),
          new NoListener(),
          () -> 1,
          new SeededRandomness(1));
  private final ReplicaSizes sizes = new ReplicaSizes(store.shards());

  private void fill(int valueBytes) {
    StringValue value = new StringValue().of(new byte[valueBytes], 0, valueBytes);
    for (int i = 0; i < KEYS; i++) {
      byte[] key = ("k" + i).getBytes(US_ASCII);
      store.database(0).set(key, 0, key.length, value, Keyspace.NO_EXPIRY);
    }
  }

  private long shardsAbove(int bytesPerKey, long nowMs) {
    return IntStream.range(0, Slots.SHARDED)
        .filter(shard -> sizes.bytes(shard, nowMs) > bytesPerKey * store.shards().count(shard))
        .count();
  }

  @Test
  void everyShardHasAnEstimateButOnlyAFewAreSampledAtOnce() {
    fill(10);
    assertThat(shardsAbove(10, 1)).isEqualTo(Slots.SHARDED);

    fill(200);
    assertThat(shardsAbove(200, 10_000)).isBetween(1L, Slots.SHARDED / 5L);
    for (long nowMs = 10_100; nowMs < 11_000; nowMs += 100) {
      shardsAbove(200, nowMs);
    }
    assertThat(shardsAbove(200, 11_000)).isEqualTo(Slots.SHARDED);
  }
}
