package dev.trimaran.server;

import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Shuts the server down gracefully when a file appears. {@code trimaran down} uses this on Windows,
 * where one process can only kill another.
 */
final class StopFile {

  private static final long POLL_MS = 200;

  private StopFile() {}

  /** Starts to watch the file that the environment names, if it names one. */
  static void watch() {
    String name = System.getenv("TRIMARAN_STOP_FILE");
    if (name != null) {
      Thread.ofPlatform().daemon().name("trimaran-stop-file").start(() -> await(Path.of(name)));
    }
  }

  private static void await(Path file) {
    try {
      while (!Files.exists(file)) {
        Thread.sleep(POLL_MS);
      }
      System.exit(0);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
