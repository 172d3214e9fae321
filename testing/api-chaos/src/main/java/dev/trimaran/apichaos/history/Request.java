package dev.trimaran.apichaos.history;

/** The arguments of an {@link Operation}. Arguments that the action does not use are 0. */
public record Request(Action action, String key, long value, long expected) {

  public Request(Action action, String key, long value) {
    this(action, key, value, 0);
  }

  @Override
  public String toString() {
    return action
        + " "
        + key
        + (expected == 0 ? "" : " " + expected + " with")
        + (value == 0 ? "" : " " + value);
  }
}
