package dev.trimaran.cache.node.differential;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Locates the page that documents the differences, searching upward from the working directory. */
final class DifferencesPage {

  private static final Path PAGE = Path.of("cache/node/src/test/resources/differential/README.md");

  private DifferencesPage() {}

  static String text() throws IOException {
    for (Path at = Path.of("").toAbsolutePath(); at != null; at = at.getParent()) {
      if (Files.exists(at.resolve(PAGE))) {
        return Files.readString(at.resolve(PAGE));
      }
    }
    throw new IOException("no " + PAGE + " above " + Path.of("").toAbsolutePath());
  }
}
