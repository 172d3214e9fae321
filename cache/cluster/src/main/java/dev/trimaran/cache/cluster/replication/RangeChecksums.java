package dev.trimaran.cache.cluster.replication;

import dev.trimaran.cache.cluster.model.StreamMessage;
import dev.trimaran.cache.core.commands.digest.Digest;
import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.store.ShardStore;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import java.util.Arrays;

/**
 * The checksums of a shard's hash ranges. An instance computes them for a resync, a few ranges at a
 * time, while the replica accepts no writes. The checksum of an empty range is 0.
 */
final class RangeChecksums {

  /**
   * Anti-entropy compares larger values only by their size, so that it does not stall the event
   * loop. Both limits are part of the protocol: all releases must compute the same checksum.
   */
  private static final int MAX_DIGESTED_ELEMENTS = 10_000;

  private static final int MAX_DIGESTED_STRING_BYTES = 1 << 20;

  /** Anti-entropy skips a range if it would have to read more than this in one turn of the loop. */
  private static final long MAX_CHECKED_BYTES = 16 << 20;

  private final ShardStore store;
  private final int shard;
  private final long token;
  private final long[] checksums;
  private int next;

  RangeChecksums(ShardStore store, int shard, long token, boolean reportsEmpty) {
    this.store = store;
    this.shard = shard;
    this.token = token;
    checksums = new long[reportsEmpty || store.count(shard) == 0 ? 0 : store.ranges()];
  }

  /** Returns the token of the {@link StreamMessage.Compare} that asked for the checksums. */
  long token() {
    return token;
  }

  boolean isComplete() {
    return next == checksums.length;
  }

  /** Computes the checksums of about {@code entries} entries. Returns the unused part. */
  long advance(long entries) {
    long perRange = 1 + store.count(shard) / store.ranges();
    long left = entries;
    for (; left > 0 && !isComplete(); left -= perRange) {
      checksums[next] = ofVersions(store, shard, next);
      next++;
    }
    return left;
  }

  StreamMessage.Checksums toMessage() {
    return new StreamMessage.Checksums(shard, token, Arrays.stream(checksums).boxed().toList());
  }

  /** Returns the checksums of all ranges in a message. */
  static long[] of(StreamMessage.Checksums message, int ranges) {
    return Arrays.copyOf(message.ranges().stream().mapToLong(Long::longValue).toArray(), ranges);
  }

  /** Returns the checksum of the databases, keys and versions in a range. */
  static long ofVersions(ShardStore store, int shard, int range) {
    long[] sum = {0};
    store.walk(shard, range, (keys, handle) -> sum[0] += ofVersion(store, keys, handle));
    return sum[0];
  }

  /** Returns whether {@link #ofValues} takes a bounded time for a range. */
  static boolean isCheckable(ShardStore store, int shard, int range) {
    long[] bytes = {0};
    store.walk(
        shard,
        range,
        (keys, handle) -> bytes[0] += isDigested(keys, handle) ? keys.bytes(handle) : 0);
    return bytes[0] <= MAX_CHECKED_BYTES;
  }

  /** Returns a checksum that also covers the expiry times and values in a range. */
  static long ofValues(ShardStore store, int shard, int range) {
    long[] sum = {0};
    store.walk(
        shard,
        range,
        (keys, handle) -> {
          long metadata = mix(ofVersion(store, keys, handle) + keys.expiryTime(handle));
          sum[0] += mix(metadata + ofValue(keys, handle));
        });
    return sum[0];
  }

  private static long ofVersion(ShardStore store, Keyspace keys, long handle) {
    return mix(mix(store.hash(keys, handle) + keys.number()) + keys.version(handle));
  }

  private static long ofValue(Keyspace keys, long handle) {
    return isDigested(keys, handle)
        ? new Digest().value(keys, handle).toString().hashCode()
        : size(keys, handle);
  }

  private static boolean isDigested(Keyspace keys, long handle) {
    boolean isString = keys.type(handle) == ValueType.STRING;
    return size(keys, handle) <= (isString ? MAX_DIGESTED_STRING_BYTES : MAX_DIGESTED_ELEMENTS);
  }

  private static int size(Keyspace keys, long handle) {
    return keys.type(handle) == ValueType.STRING
        ? keys.length(handle)
        : keys.collection(handle).size();
  }

  /** The finalizer of SplitMix64. */
  static long mix(long value) {
    long mixed = (value ^ value >>> 30) * 0xBF58476D1CE4E5B9L;
    mixed = (mixed ^ mixed >>> 27) * 0x94D049BB133111EBL;
    return mixed ^ mixed >>> 31;
  }
}
