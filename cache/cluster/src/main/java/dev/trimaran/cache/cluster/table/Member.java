package dev.trimaran.cache.cluster.table;

/**
 * One run of a node. A process that starts again has lost its memory, so it is another member.
 *
 * @param node the name of the node
 * @param run the number that the table gave to this start; no two starts have the same
 */
public record Member(String node, int run) {

  /** The primary of a virtual node that never had one. */
  public static final Member NOBODY = new Member("", 0);

  @Override
  public String toString() {
    return node + "#" + run;
  }
}
