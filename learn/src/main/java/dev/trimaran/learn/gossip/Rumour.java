package dev.trimaran.learn.gossip;

/**
 * A belief about a member's health. Of two conflicting rumors, the one with the higher incarnation
 * wins. If the incarnations are equal, the one with the worse health wins.
 *
 * @param incarnation a version number for beliefs about the member. Only that member may increase
 *     it, and does so to refute a rumor that it has failed.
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
