package dev.trimaran.benchmarks.harness;

import java.io.IOException;

/**
 * A program that takes part in a suite.
 *
 * @param version the program's version and settings
 * @param hasJit whether the program has a JIT compiler, and so becomes faster as it runs
 */
public record Contender(String version, boolean hasJit, Body body) {

  /** Starts the program and measures the suite's rows. */
  @FunctionalInterface
  public interface Body {
    void run(Turn turn) throws IOException, InterruptedException;
  }
}
