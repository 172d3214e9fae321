package dev.trimaran.cache.cluster.table;

/**
 * A node in the table.
 *
 * @param run of its latest start
 * @param nonce a random number of that start, by which it recognizes its run
 */
public record RingNode(NodeFacts facts, int run, long nonce, State state) {

  /** Whether a node should hold data. */
  public enum State {
    ACTIVE,
    /** Its process is about to end, and will be back: it keeps its place in the plan. */
    STOPPING,
    /** It gives its data away for good. A voter stays in the table like this. */
    LEAVING,
    /** An operator has given it up, with all that only it holds. */
    LOST
  }

  public String name() {
    return facts.name();
  }

  public Member member() {
    return new Member(facts.name(), run);
  }

  /** Whether the plan gives it a share of the ring. */
  public boolean hasShare() {
    return state == State.ACTIVE || state == State.STOPPING;
  }

  public RingNode with(State next) {
    return new RingNode(facts, run, nonce, next);
  }
}
