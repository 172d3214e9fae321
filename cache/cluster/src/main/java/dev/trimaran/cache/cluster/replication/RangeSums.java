package dev.trimaran.cache.cluster.replication;

import dev.trimaran.cache.cluster.model.Wire;
import dev.trimaran.cache.cluster.model.WireReader;
import dev.trimaran.cache.core.commands.digest.Digest;
import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.store.VNodeStore;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import java.util.Arrays;

/** The checksums of a virtual node's ranges, computed a part at a time while nothing changes it. */
final class RangeSums {

  /** The values of larger entries count by their size alone, so that no check stops the loop. */
  private static final int MOST_ELEMENTS = 10_000;

  private static final int MOST_BYTES = 1 << 20;

  /** Anti-entropy skips a range if it would have to read more than this in one turn of the loop. */
  private static final long MAX_CHECKED_BYTES = 16 << 20;

  final long token;
  private final VNodeStore store;
  private final int vnode;
  private final long[] sums;
  private int next;

  RangeSums(VNodeStore store, int vnode, long token) {
    this.store = store;
    this.vnode = vnode;
    this.token = token;
    sums = new long[store.count(vnode) == 0 ? 0 : store.ranges()];
  }

  boolean isComplete() {
    return next == sums.length;
  }

  /** Computes ranges of about so many entries; returns how many of those it has left. */
  long advance(long entries) {
    long each = 1 + store.count(vnode) / store.ranges();
    long left = entries;
    for (; left > 0 && !isComplete(); left -= each) {
      sums[next] = ofVersions(store, vnode, next);
      next++;
    }
    return left;
  }

  void writeTo(Wire out) {
    out.number(sums.length);
    Arrays.stream(sums).forEach(out::fixed);
  }

  /** The sums of all ranges; 0 is that of an empty one. */
  static long[] read(WireReader in, int ranges) {
    long[] sums = new long[ranges];
    for (int range = 0, count = in.small(); range < count; range++) {
      sums[range] = in.fixed();
    }
    return sums;
  }

  /** Of the databases, keys and versions in a range. */
  static long ofVersions(VNodeStore store, int vnode, int range) {
    long[] sum = {0};
    store.walk(vnode, range, (keys, place) -> sum[0] += ofVersion(store, keys, place));
    return sum[0];
  }

  /** Returns whether {@link #ofValues} takes a bounded time for a range. */
  static boolean isCheckable(VNodeStore store, int vnode, int range) {
    long[] bytes = {0};
    store.walk(
        vnode, range, (keys, place) -> bytes[0] += isDigested(keys, place) ? keys.bytes(place) : 0);
    return bytes[0] <= MAX_CHECKED_BYTES;
  }

  /** The same with deadlines and values. */
  static long ofValues(VNodeStore store, int vnode, int range) {
    long[] sum = {0};
    store.walk(
        vnode,
        range,
        (keys, place) ->
            sum[0] +=
                mix(
                    mix(ofVersion(store, keys, place) + keys.expiryTime(place))
                        + ofValue(keys, place)));
    return sum[0];
  }

  private static long ofVersion(VNodeStore store, Keyspace keys, long place) {
    return mix(mix(store.hash(keys, place) + keys.number()) + keys.version(place));
  }

  private static long ofValue(Keyspace keys, long place) {
    return isDigested(keys, place)
        ? new Digest().value(keys, place).toString().hashCode()
        : size(keys, place);
  }

  private static boolean isDigested(Keyspace keys, long place) {
    return size(keys, place) <= (keys.type(place) == ValueType.STRING ? MOST_BYTES : MOST_ELEMENTS);
  }

  private static int size(Keyspace keys, long place) {
    return keys.type(place) == ValueType.STRING
        ? keys.length(place)
        : keys.collection(place).size();
  }

  /** The finalizer of SplitMix64. */
  static long mix(long value) {
    long mixed = (value ^ value >>> 30) * 0xBF58476D1CE4E5B9L;
    mixed = (mixed ^ mixed >>> 27) * 0x94D049BB133111EBL;
    return mixed ^ mixed >>> 31;
  }
}
