package dev.trimaran.cache.cluster.replication;

import dev.trimaran.cache.core.model.Slots;
import dev.trimaran.cache.core.store.ShardStore;
import java.util.Arrays;
import java.util.LongSummaryStatistics;

/**
 * Estimates how much memory each shard occupies on this node. The store does not count bytes per
 * shard, because that would slow down every write. This class multiplies the number of keys by the
 * average size of a sample, which is the whole shard if that is small.
 *
 * <p>Callers ask for all shards at once, and clients wait meanwhile. Only a few full samples are
 * therefore taken in each interval. The other shards keep their previous sample, or get a small
 * one.
 */
final class ReplicaSizes {

  private static final int SAMPLE_KEYS = 2048;

  private static final int SMALL_SAMPLE_KEYS = 32;
  private static final int MAX_KEYS_PER_INTERVAL = 8 * SAMPLE_KEYS;
  private static final long INTERVAL_MS = 100;

  /** A sample is reused for this long, unless the number of keys has doubled since. */
  private static final long MAX_SAMPLE_AGE_MS = 5000;

  /** {@link #measure} reads every key of a node that has at most this many. */
  private static final double MEASURED_KEYS = 500_000;

  /** The sample of {@link #measureAsSharded}, during which all clients of the cluster wait. */
  private static final double PREVIEWED_KEYS = 100_000;

  private record Sample(long takenMs, long keys, double averageBytes) {}

  private final ShardStore store;
  private final Sample[] samples;
  private long interval;
  private long keysInInterval;

  ReplicaSizes(ShardStore store) {
    this.store = store;
    samples = new Sample[Slots.SHARDED];
    Arrays.fill(samples, new Sample(0, 0, 0));
  }

  long bytes(int shard, long nowMs) {
    long keys = store.count(shard);
    if (keys == 0) {
      return 0;
    }
    if (!store.slots().isSharded()) {
      return store.usedBytes();
    }
    if (interval != nowMs / INTERVAL_MS) {
      interval = nowMs / INTERVAL_MS;
      keysInInterval = 0;
    }
    boolean hasDoubled = keys > 2 * samples[shard].keys();
    boolean isOld = nowMs - samples[shard].takenMs() > MAX_SAMPLE_AGE_MS;
    if ((hasDoubled || isOld) && keysInInterval < MAX_KEYS_PER_INTERVAL) {
      keysInInterval += Math.min(keys, SAMPLE_KEYS);
      samples[shard] = new Sample(nowMs, keys, averageBytes(shard, SAMPLE_KEYS));
    } else if (hasDoubled) {
      long outdatedMs = nowMs - MAX_SAMPLE_AGE_MS;
      samples[shard] = new Sample(outdatedMs, keys, averageBytes(shard, SMALL_SAMPLE_KEYS));
    }
    return (long) (keys * samples[shard].averageBytes());
  }

  /**
   * Divides this node's memory usage among its shards, by new and larger samples. This takes too
   * long for anything but an operator's request.
   */
  long[] measure() {
    double fraction = Math.min(1, MEASURED_KEYS / Math.max(1, store.count()));
    double[] sampled = new double[store.slots().shards()];
    for (int shard = 0; shard < sampled.length; shard++) {
      long keys = store.count(shard);
      sampled[shard] = keys * averageBytes(shard, (int) Math.max(SAMPLE_KEYS, fraction * keys));
    }
    return scaled(sampled);
  }

  /** Like {@link #measure}, for the shards that the keys of an unsharded cluster would be in. */
  long[] measureAsSharded() {
    Slots slots = new Slots(Slots.SHARDED);
    double[] sampled = new double[Slots.SHARDED];
    int ranges =
        (int) Math.ceil(store.ranges() * Math.min(1, PREVIEWED_KEYS / Math.max(1, store.count())));
    for (int range = 0; range < ranges; range++) {
      store.walk(
          0,
          range,
          (keys, handle) ->
              sampled[
                      slots.shard(
                          keys.keyArray(handle), keys.keyOffset(handle), keys.keyLength(handle))] +=
                  keys.bytes(handle));
    }
    return scaled(sampled);
  }

  private long[] scaled(double[] sampled) {
    double scale = store.usedBytes() / Math.max(1, Arrays.stream(sampled).sum());
    return Arrays.stream(sampled).mapToLong(bytes -> (long) (scale * bytes)).toArray();
  }

  private double averageBytes(int shard, int minKeys) {
    LongSummaryStatistics sizes = new LongSummaryStatistics();
    for (int range = 0; range < store.ranges() && sizes.getCount() < minKeys; range++) {
      store.walk(shard, range, (keys, handle) -> sizes.accept(keys.bytes(handle)));
    }
    return sizes.getAverage();
  }
}
