package dev.trimaran.testsupport;

/**
 * The size of a test with the tag {@code soak}. Such a test runs for every commit, and {@code
 * .ci/long} repeats it with {@code -Dsoak=true}.
 */
public final class Soak {

  private Soak() {}

  /** Returns {@code soak} in a soak run, and otherwise {@code usual}. */
  public static int size(int usual, int soak) {
    return Boolean.getBoolean("soak") ? soak : usual;
  }
}
