package dev.trimaran.testsupport;

import dev.trimaran.testsupport.runner.SeedReads;
import java.util.stream.LongStream;

/**
 * The seeds of a randomized test, which must have the tag {@code seeded}. They start at 1, unless
 * these system properties are set:
 *
 * <ul>
 *   <li>{@code sim.seed}: the only seed to run
 *   <li>{@code sim.firstSeed}: the first seed
 *   <li>{@code sim.seeds}: the number of seeds
 *   <li>{@code sim.scale}: a factor for each test's own number of seeds
 * </ul>
 */
public final class Seeds {

  private Seeds() {}

  /** One run of a randomized test. */
  @FunctionalInterface
  public interface Run {
    /** Runs the test with the seed. */
    void with(long seed) throws Exception;
  }

  /** Returns the first seed. */
  public static long first() {
    SeedReads.increment();
    return property("sim.seed", property("sim.firstSeed", 1));
  }

  /** Returns the number of seeds for a test that runs {@code usual} seeds by default. */
  public static int count(int usual) {
    if (System.getProperty("sim.seed") != null) {
      return 1;
    }
    long count = property("sim.seeds", usual * property("sim.scale", 1));
    if (count < 1) {
      throw new IllegalArgumentException("sim.seeds and sim.scale must be at least 1");
    }
    return Math.toIntExact(count);
  }

  /** Returns the seeds for a test that runs {@code usual} seeds by default. */
  public static LongStream range(int usual) {
    long first = first();
    return LongStream.range(first, first + count(usual));
  }

  /** Runs the seeds of {@link #range}, and names the first seed that fails. */
  public static void forEach(int usual, Run run) {
    for (long seed : range(usual).toArray()) {
      try {
        run.with(seed);
      } catch (Exception | AssertionError e) {
        throw new AssertionError("seed " + seed + " failed; replay it with -Dsim.seed=" + seed, e);
      }
    }
  }

  /** Unlike {@link Long#getLong}, rejects a value that is not a number. */
  private static long property(String name, long otherwise) {
    String value = System.getProperty(name);
    try {
      return value == null ? otherwise : Long.parseLong(value);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(name + " must be an integer, but is '" + value + "'", e);
    }
  }
}
