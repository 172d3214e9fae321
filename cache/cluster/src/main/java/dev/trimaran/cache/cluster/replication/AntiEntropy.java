package dev.trimaran.cache.cluster.replication;

import dev.trimaran.cache.cluster.model.StreamMessage;
import dev.trimaran.cache.core.model.Slots;
import dev.trimaran.cache.core.store.ShardStore;
import dev.trimaran.cache.core.store.keyspace.DatabaseKey;
import dev.trimaran.cache.core.store.packed.View;

/**
 * The primary's side of anti-entropy and read repair. The primary writes a checksum or a key's
 * version into the stream, and each replica computes its own at the same position. A difference
 * means a bug or faulty memory, and the replica is then resynced.
 */
final class AntiEntropy {

  /** One range is compared in each interval. */
  private static final long INTERVAL_MS = 50;

  /** An idle node ticks less often, and makes up for at most this many intervals at once. */
  private static final int MAX_IDLE_RANGES = 4;

  private final ShardStore store;
  private final Primaries primaries;
  private long checkedMs;

  /** Counts through all shards for range 0, then for range 1, and so on. */
  private int next;

  AntiEntropy(ShardStore store, Primaries primaries) {
    this.store = store;
    this.primaries = primaries;
  }

  void tick(long nowMs, boolean isIdle) {
    long due = Math.min((nowMs - checkedMs) / INTERVAL_MS, isIdle ? MAX_IDLE_RANGES : 1);
    for (int i = 0; i < due; i++) {
      checkedMs = nowMs;
      checkNextRange();
    }
  }

  private void checkNextRange() {
    int shards = store.slots().shards();
    for (int i = 0; i < shards; i++) {
      int range = next / shards;
      Primary primary = primaries.of(next % shards);
      next = (next + 1) % Slots.COUNT;
      if (primary != null && primary.serves() && !primary.replicas().isEmpty()) {
        if (RangeChecksums.isCheckable(store, primary.shard(), range)) {
          long sum = RangeChecksums.ofValues(store, primary.shard(), range);
          send(primary, new StreamMessage.Check(primary.shard(), primary.last(), range, sum));
        }
        return;
      }
    }
  }

  /** Lets the replicas compare their version of a key with this node's. */
  void verify(Primary primary, int database, View key) {
    long version = store.version(database, key);
    send(
        primary,
        new StreamMessage.Verify(
            primary.shard(), primary.last(), new DatabaseKey(database, key.copy()), version));
  }

  private static void send(Primary primary, StreamMessage message) {
    for (ReplicaProgress replica : primary.replicas()) {
      boolean isComparable =
          !(message instanceof StreamMessage.Check && replica.peer().hasPublicSeedUnlikeThisNode());
      if (replica.state() == ReplicaProgress.State.STREAMING && isComparable) {
        replica.peer().stream().send(message);
      }
    }
  }
}
