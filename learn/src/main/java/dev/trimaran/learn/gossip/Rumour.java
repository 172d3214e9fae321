package dev.trimaran.learn.gossip;

/**
 * A belief about a member's health. When two rumours conflict, the rumour with the higher
 * incarnation wins. If the incarnations are equal, the rumour with the worse health wins.
 *
 * @param incarnation a counter that only the member itself may increase, which it does to refute a
 *     rumour that it has failed
 */
public record Rumour(String member, long incarnation, Health health) {

  /** A member's health, ordered from best to worst. */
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
