package dev.trimaran.benchmarks.startup;

import dev.trimaran.embedded.EmbeddedMember;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Takes one lock on a new member, and writes the elapsed seconds to the file that the argument
 * names.
 */
final class FirstLock {
  private FirstLock() {}

  public static void main(String[] args) throws IOException {
    long start = System.nanoTime();
    try (var member = EmbeddedMember.start()) {
      member.client().lock("first").acquire(Duration.ofMinutes(1)).close();
      Files.writeString(Path.of(args[0]), Double.toString((System.nanoTime() - start) / 1e9));
    }
  }
}
