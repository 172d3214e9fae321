package dev.trimaran.benchmarks.events;

import java.io.IOException;

/**
 * A system that the event benchmark can start.
 *
 * @param name the name used in reports
 * @param version the version that the program reports
 * @param starter starts a fresh instance
 */
public record EventProgram(String name, String version, Starter starter) {

  /** Starts a system and waits until it is ready. */
  @FunctionalInterface
  interface Starter {
    EventSystem start() throws IOException, InterruptedException;
  }
}
