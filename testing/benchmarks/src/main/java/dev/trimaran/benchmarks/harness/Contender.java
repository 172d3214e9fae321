package dev.trimaran.benchmarks.harness;

import java.io.IOException;
import java.util.Map;

/**
 * A program that takes part in a suite.
 *
 * @param version the program's version and settings
 * @param hasJit whether the program has a JIT compiler, and so becomes faster as it runs
 * @param details further properties of the program, for the JSON output
 */
public record Contender(String version, boolean hasJit, Body body, Map<String, Object> details) {

  public Contender(String version, boolean hasJit, Body body) {
    this(version, hasJit, body, Map.of());
  }

  /** Starts the program and measures the suite's rows. */
  @FunctionalInterface
  public interface Body {
    void run(Turn turn) throws IOException, InterruptedException;
  }
}
