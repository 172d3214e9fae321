package dev.trimaran.cache.cluster.routing;

import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.cluster.table.ClusterBug;
import dev.trimaran.cache.core.protocol.session.Consistency;
import java.util.Arrays;
import java.util.BitSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The shards that one client has written to, for {@code WAIT}.
 *
 * <p>A failover can lose a write that was acknowledged with consistency {@code ONE}. The new
 * primary's replicas then prove nothing about that write, so the next {@code WAIT} reports 0.
 */
final class WrittenShards {

  private final Peers peers;
  private int count;
  private final BitSet written = new BitSet();

  /**
   * By shard, the epoch of the oldest write that may exist only on the primary, or 0 if there is no
   * such write. Null until the client makes such a write.
   */
  private int @Nullable [] unconfirmedEpochs;

  WrittenShards(Peers peers, int shards) {
    this.peers = peers;
    count = shards;
  }

  void add(int shard, Consistency.Level level) {
    written.set(shard);
    if (level == Consistency.Level.ONE) {
      if (unconfirmedEpochs == null) {
        unconfirmedEpochs = new int[count];
      }
      if (unconfirmedEpochs[shard] == 0) {
        unconfirmedEpochs[shard] = peers.table().row(shard).epoch();
      }
    }
  }

  /** A write from before the cluster was sharded may be in any shard. */
  void divided(int shards) {
    count = shards;
    written.set(0, shards, written.get(0));
    if (unconfirmedEpochs != null) {
      int epoch = unconfirmedEpochs[0];
      unconfirmedEpochs = new int[shards];
      Arrays.fill(unconfirmedEpochs, epoch);
    }
  }

  IntStream stream() {
    return written.stream();
  }

  /** Returns whether a failover may have lost a write that no {@code WAIT} has confirmed. */
  boolean mayBeLost() {
    int[] epochs = unconfirmedEpochs;
    return epochs != null && stream().anyMatch(shard -> isOld(epochs, shard));
  }

  private boolean isOld(int[] epochs, int shard) {
    return epochs[shard] != 0 && epochs[shard] != peers.table().row(shard).epoch();
  }

  /** Returns the reply to {@code WAIT}, given the lowest count that the primaries reported. */
  long confirm(long replicas) {
    int[] epochs = unconfirmedEpochs;
    if (epochs == null || peers.rules().has(ClusterBug.WAIT_IGNORES_FAILOVER)) {
      return replicas;
    }
    boolean mayBeLost = false;
    for (int shard = written.nextSetBit(0); shard >= 0; shard = written.nextSetBit(shard + 1)) {
      boolean isOld = isOld(epochs, shard);
      mayBeLost |= isOld;
      if (isOld || replicas > 0) {
        epochs[shard] = 0;
      }
    }
    return mayBeLost ? 0 : replicas;
  }
}
