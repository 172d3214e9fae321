package dev.trimaran.cache.cluster.table;

/**
 * One incarnation of a node. A restarted process has lost its memory, so it is a different member.
 *
 * @param node the name of the node
 * @param run the incarnation number, which the table assigns and never reuses
 */
public record Member(String node, int run) {

  /** The primary of a virtual node that never had one. */
  public static final Member NOBODY = new Member("", 0);

  @Override
  public String toString() {
    return node + "#" + run;
  }
}
