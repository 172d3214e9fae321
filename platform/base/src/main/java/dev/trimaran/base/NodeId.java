package dev.trimaran.base;

import org.jspecify.annotations.Nullable;

/**
 * The ID of a node in a cluster. An ID is a nonzero 64-bit value and is never reused for another
 * node.
 *
 * @param value the ID, which is printed in hexadecimal like an etcd member ID
 */
public record NodeId(long value) implements Comparable<NodeId> {

  public NodeId {
    Checks.argument(value != 0, "a node ID must not be zero");
  }

  @Override
  public int compareTo(NodeId other) {
    return Long.compareUnsigned(value, other.value);
  }

  // Every message looks up IDs, and a record's generated methods are slow until the optimizing
  // compiler has inlined them.
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof NodeId id && value == id.value;
  }

  @Override
  public int hashCode() {
    return Long.hashCode(value);
  }

  @Override
  public String toString() {
    return Long.toHexString(value);
  }
}
