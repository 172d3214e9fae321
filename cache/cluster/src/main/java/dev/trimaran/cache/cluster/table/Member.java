package dev.trimaran.cache.cluster.table;

import org.jspecify.annotations.Nullable;

/**
 * One incarnation of a node. A restarted process has lost its memory, so it is a different member.
 *
 * @param node the name of the node
 * @param run the incarnation number, which the table assigns and never reuses
 */
public record Member(String node, int run) {

  /** The primary of a shard that never had one. */
  public static final Member NOBODY = new Member("", 0);

  // Every tick compares members for each shard, and a record's generated methods are slow until the
  // optimizing compiler has inlined them.
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Member member && run == member.run && node.equals(member.node);
  }

  @Override
  public int hashCode() {
    return 31 * node.hashCode() + run;
  }

  @Override
  public String toString() {
    return node + "#" + run;
  }
}
