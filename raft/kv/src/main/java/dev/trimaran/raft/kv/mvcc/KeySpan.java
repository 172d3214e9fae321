package dev.trimaran.raft.kv.mvcc;

import java.util.Arrays;
import java.util.concurrent.ConcurrentNavigableMap;
import org.jspecify.annotations.Nullable;

/**
 * The keys that a request addresses: a single key, the range {@code [key, end)}, or all keys from
 * {@code key} on.
 *
 * @param end the exclusive upper bound, null for a single key, or empty for no upper bound
 */
public record KeySpan(byte[] key, byte @Nullable [] end) {

  private static final byte[] NO_END = new byte[0];

  /**
   * Creates a span from the API's {@code key} and {@code range_end} fields. A range end of one zero
   * byte means no upper bound.
   */
  public static KeySpan of(byte[] key, byte[] rangeEnd) {
    if (rangeEnd.length == 0) {
      return new KeySpan(key, null);
    }
    boolean isUnbounded = rangeEnd.length == 1 && rangeEnd[0] == 0;
    return new KeySpan(key, isUnbounded ? NO_END : rangeEnd);
  }

  public boolean isSingleKey() {
    return end == null;
  }

  <V> ConcurrentNavigableMap<byte[], V> within(ConcurrentNavigableMap<byte[], V> map) {
    byte[] last = end;
    if (last == null) {
      return map.subMap(key, true, key, true);
    }
    if (last.length == 0) {
      return map.tailMap(key, true);
    }
    boolean empty = Arrays.compareUnsigned(key, last) >= 0;
    return empty ? map.subMap(key, true, key, false) : map.subMap(key, true, last, false);
  }
}
