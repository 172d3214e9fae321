package dev.trimaran.cache.core.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.core.model.Slots;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A store that is nearly full becomes the primary of the shards that it has replicated. */
class PromotionTest {

  private static final long MAX_BYTES = 20 << 20;

  @ParameterizedTest
  @CsvSource({"1, 1", "256, 128"})
  void aPromotionStaysWithinTheMemoryLimit(int shards, int promoted) {
    Stores replica = replica(shards);
    long keys = fill(replica, 0, 0.87);
    for (int shard = 0; shard < promoted; shard++) {
      replica.store.shards().setOwned(shard, true);
    }
    do {
      replica.store.expire(1);
      assertThat(replica.store.usedBytes()).isLessThanOrEqualTo(MAX_BYTES);
    } while (replica.store.nextDeadline() != Keyspace.NO_EXPIRY);
    for (long key = 0; key < keys; key++) {
      assertThat(replica.get(key)).isTrue();
    }
  }

  @Test
  void aSmallFragmentedLogIsCompactedBeforeEviction() {
    Stores node = replica(1);
    long replicated = fill(node, 0, 0.06);
    node.store.shards().setOwned(0, true);
    fill(node, replicated, 1.12);
    for (long key = 0; key < replicated; key++) {
      if (key % 10 != 0) {
        node.remove(key);
      }
    }
    Log replicas = ((Database) node.keys).entries().replicas;
    assertThat(replicas.isWasteful()).isTrue();
    assertThat(node.store.shards().excessBytes()).isPositive();
    assertThat(replicas.isWasteful()).isFalse();
  }

  private static Stores replica(int shards) {
    var sharing = new StoreConfig.Sharing(new Slots(shards), 1);
    return new Stores(StoreConfig.defaults().withMaxBytes(MAX_BYTES).withSharing(sharing));
  }

  /** Adds keys until the store uses this fraction of its limit, and returns the next key. */
  private static long fill(Stores node, long firstKey, double fraction) {
    long key = firstKey;
    while (node.store.usedBytes() < MAX_BYTES * fraction) {
      node.set(key++, 1000);
    }
    return key;
  }
}
