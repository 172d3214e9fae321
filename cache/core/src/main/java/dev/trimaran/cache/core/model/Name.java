package dev.trimaran.cache.core.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;

/** A byte string, such as a key, channel, pattern or prefix, that can be used as a map key. */
public record Name(byte[] bytes) implements Comparable<Name> {

  /** Creates a name from a copy of one argument. */
  public static Name of(Arguments args, int index) {
    return new Name(args.copy(index));
  }

  /** Creates a name from a copy of a byte range. */
  public static Name of(byte[] array, int offset, int length) {
    return new Name(Arrays.copyOfRange(array, offset, offset + length));
  }

  /** Returns whether this name starts with or equals {@code other}. */
  public boolean startsWith(Name other) {
    int length = other.bytes.length;
    return length <= bytes.length && Arrays.equals(bytes, 0, length, other.bytes, 0, length);
  }

  /** Decodes this name as UTF-8, replacing malformed bytes. */
  public String text() {
    return new String(bytes, UTF_8);
  }

  /** Compares names lexicographically by their unsigned bytes. */
  @Override
  public int compareTo(Name other) {
    return Arrays.compareUnsigned(bytes, other.bytes);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Name name && Arrays.equals(bytes, name.bytes);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(bytes);
  }
}
