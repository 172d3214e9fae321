package dev.trimaran.cache.cluster.table;

/**
 * A node's entry in the table.
 *
 * @param run the number of the node's latest incarnation
 * @param nonce a random number by which that process recognizes its entry
 */
public record NodeEntry(NodeFacts facts, int run, long nonce, State state) {

  /** Determines whether a node should store data. */
  public enum State {
    ACTIVE,
    /** The node is in a planned stop and is expected back, so it keeps its place in the plan. */
    STOPPING,
    /** The node is being removed permanently. A voter stays in the table while it is a member. */
    LEAVING,
    /** An operator has given up the node, including any data that no other node has. */
    LOST
  }

  public String name() {
    return facts.name();
  }

  public Member member() {
    return new Member(facts.name(), run);
  }

  /** Returns whether the plan should assign shards to this node. */
  public boolean hasShare() {
    return state == State.ACTIVE || state == State.STOPPING;
  }

  /** If an in-sync replica is an earlier incarnation, this node's disk may have the only copy. */
  public boolean isNeededBy(Row row) {
    return state == State.LOST
        ? row.inSync().contains(member())
        : row.inSync().stream().anyMatch(member -> member.node().equals(name()));
  }

  public NodeEntry with(State next) {
    return new NodeEntry(facts, run, nonce, next);
  }
}
