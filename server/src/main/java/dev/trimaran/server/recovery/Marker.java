package dev.trimaran.server.recovery;

import dev.trimaran.events.client.archive.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** An empty file in the data directory that durably records one flag. */
record Marker(Path file) {

  /** Exists from before the first change of a recovery until after the last. */
  static Marker unfinished(Path dataDirectory) {
    return new Marker(dataDirectory.resolve("recovery.unfinished"));
  }

  /** Exists from a start with {@code --force-new-cluster} until the next start without it. */
  static Marker forced(Path dataDirectory) {
    return new Marker(dataDirectory.resolve("member").resolve("forced"));
  }

  boolean exists() {
    return Files.exists(file);
  }

  void create() throws IOException {
    PrivateFiles.createDirectories(directory());
    Files.write(file, new byte[0]);
    PrivateFiles.syncDirectory(directory());
  }

  void delete() throws IOException {
    Files.deleteIfExists(file);
    PrivateFiles.syncDirectory(directory());
  }

  private Path directory() {
    return file.resolveSibling("").toAbsolutePath();
  }
}
