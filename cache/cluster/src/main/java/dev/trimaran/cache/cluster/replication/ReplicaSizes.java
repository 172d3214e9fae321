package dev.trimaran.cache.cluster.replication;

import dev.trimaran.cache.core.store.VNodeStore;
import java.util.Arrays;
import java.util.LongSummaryStatistics;

/**
 * Estimates how much memory each virtual node occupies on this node. The store does not count bytes
 * per virtual node, because that would slow down every write. This class multiplies the number of
 * keys by the average size of a sample, which is the whole virtual node if that is small.
 */
final class ReplicaSizes {

  private static final int SAMPLE_KEYS = 2048;

  /** A sample is reused for this long, unless the number of keys has doubled since. */
  private static final long MAX_SAMPLE_AGE_MS = 5000;

  private record Sample(long takenMs, long keys, double averageBytes) {}

  private final VNodeStore store;
  private final Sample[] samples;

  ReplicaSizes(VNodeStore store) {
    this.store = store;
    samples = new Sample[store.slots().vnodes()];
    Arrays.fill(samples, new Sample(0, 0, 0));
  }

  long bytes(int vnode, long nowMs) {
    long keys = store.count(vnode);
    if (keys == 0) {
      return 0;
    }
    if (samples.length == 1) {
      return store.usedBytes();
    }
    if (keys > 2 * samples[vnode].keys() || nowMs - samples[vnode].takenMs() > MAX_SAMPLE_AGE_MS) {
      samples[vnode] = new Sample(nowMs, keys, averageBytes(vnode));
    }
    return (long) (keys * samples[vnode].averageBytes());
  }

  private double averageBytes(int vnode) {
    LongSummaryStatistics sizes = new LongSummaryStatistics();
    for (int range = 0; range < store.ranges() && sizes.getCount() < SAMPLE_KEYS; range++) {
      store.walk(vnode, range, (keys, handle) -> sizes.accept(keys.bytes(handle)));
    }
    return sizes.getAverage();
  }
}
