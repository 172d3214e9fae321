package dev.trimaran.learn.gossip;

/**
 * A belief about a member. Of two rumours the one of the later incarnation wins; within one
 * incarnation, the worse health.
 *
 * @param incarnation a number that only the member itself raises, to deny a rumour
 */
public record Rumour(String member, long incarnation, Health health) {

  /** From best to worst. */
  public enum Health {
    ALIVE,
    SUSPECT,
    DEAD
  }

  @Override
  public String toString() {
    return member + " " + health + "/" + incarnation;
  }
}
