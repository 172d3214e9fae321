package dev.trimaran.benchmarks.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;

/** A temporary directory that is deleted on close unless {@link #keep()} was called. */
public final class TempDirectory implements AutoCloseable {

  private final Path directory;
  private boolean keep;

  private TempDirectory(Path directory) {
    this.directory = directory;
  }

  /** Creates a directory whose name starts with {@code prefix}. */
  public static TempDirectory create(String prefix) throws IOException {
    return new TempDirectory(Files.createTempDirectory(prefix));
  }

  public Path directory() {
    return directory;
  }

  /** Prevents the deletion of the directory and returns its path. */
  public Path keep() {
    keep = true;
    return directory;
  }

  @Override
  public void close() throws IOException {
    if (keep) {
      return;
    }
    try (var files = Files.walk(directory)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}
