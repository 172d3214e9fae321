package dev.trimaran.raft.kv.auth;

import com.google.protobuf.ByteString;
import dev.trimaran.raft.client.auth.Permission;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An immutable set of keys, stored as half-open ranges that neither overlap nor touch. The end of a
 * range is either a key or {@link #NO_END}.
 */
final class KeyRanges {

  /** The end of a range without an upper bound. No key is empty, so the value is unambiguous. */
  static final byte[] NO_END = new byte[0];

  private final NavigableMap<byte[], byte[]> endByStart = new TreeMap<>(Arrays::compareUnsigned);

  /**
   * Merges the permissions that grant {@code type}, which is READ or WRITE.
   *
   * @param permissions sorted by key
   */
  KeyRanges(List<Permission> permissions, Permission.Type type) {
    for (Permission permission : permissions) {
      Permission.Type granted = permission.getPermType();
      // A snapshot of etcd 3.4 may contain an invalid range, which grants nothing there either.
      if ((granted == type || granted == Permission.Type.READWRITE) && isValid(permission)) {
        byte[] start = permission.getKey().toByteArray();
        append(start, end(permission.getKey(), permission.getRangeEnd()));
      }
    }
  }

  private void append(byte[] start, byte[] end) {
    Map.Entry<byte[], byte[]> last = endByStart.lastEntry();
    if (last == null || !reaches(last.getValue(), start)) {
      endByStart.put(start, end);
    } else if (!reaches(last.getValue(), end)) {
      endByStart.put(last.getKey(), end);
    }
  }

  /** Returns the end of the range that contains the key, or null if the key is not in the set. */
  byte @Nullable [] endOfRangeAt(byte[] key) {
    Map.Entry<byte[], byte[]> range = endByStart.floorEntry(key);
    if (range == null) {
      return null;
    }
    byte[] end = range.getValue();
    return end.length == 0 || Arrays.compareUnsigned(key, end) < 0 ? end : null;
  }

  /** Returns whether {@code end >= other}, where {@link #NO_END} is greater than every key. */
  static boolean reaches(byte[] end, byte[] other) {
    return end.length == 0 || (other.length > 0 && Arrays.compareUnsigned(end, other) >= 0);
  }

  /**
   * Converts the API's {@code range_end} field. An empty field selects the single key, and one zero
   * byte selects all keys from {@code key} on.
   */
  static byte[] end(ByteString key, ByteString rangeEnd) {
    if (rangeEnd.isEmpty()) {
      byte[] successor = new byte[key.size() + 1];
      key.copyTo(successor, 0);
      return successor;
    }
    return rangeEnd.size() == 1 && rangeEnd.byteAt(0) == 0 ? NO_END : rangeEnd.toByteArray();
  }

  /** Returns whether a permission has a known type and contains at least one key. */
  static boolean isValid(Permission permission) {
    ByteString key = permission.getKey();
    return permission.getPermType() != Permission.Type.UNRECOGNIZED
        && !key.isEmpty()
        && !reaches(key.toByteArray(), end(key, permission.getRangeEnd()));
  }
}
