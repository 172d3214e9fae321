package dev.trimaran.learn.gossip;

/**
 * A belief about a member's health. When two rumours conflict, the higher incarnation wins. If the
 * incarnations are equal, the worse health wins.
 *
 * @param incarnation a counter that only the member itself increases, to refute a rumour about it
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
