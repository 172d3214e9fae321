package dev.trimaran.client.cache;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Bytes that can be the key of a map. They must not change. */
final class Key implements Comparable<Key> {
  final byte[] bytes;

  Key(byte[] bytes) {
    this.bytes = bytes;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Key key && Arrays.equals(bytes, key.bytes);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(bytes);
  }

  /** Keeps a hash map fast when keys collide. */
  @Override
  public int compareTo(Key other) {
    return Arrays.compare(bytes, other.bytes);
  }
}
