package dev.trimaran.operations.importer.job;

import dev.trimaran.base.file.DurableFiles;
import dev.trimaran.client.failure.Failures;
import dev.trimaran.client.failure.TrimaranException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;

/**
 * The state file, which marks an unfinished import and stores how far the import has come. The file
 * has the format of {@link Properties}. The names {@code format}, {@code source} and {@code target}
 * are reserved, and all other names belong to the importer and its guards. Only the thread that
 * runs the import uses this class.
 */
public final class ImportState {

  private static final String FORMAT = "trimaran-import-1";

  private final Path file;
  private final Properties values = new Properties();
  private final boolean isResumed;

  /**
   * Reads the file if it exists.
   *
   * @throws TrimaranException if the file is not the state of an import between this source and
   *     this target
   */
  ImportState(Path file, String sourceId, String targetId) {
    this.file = file;
    isResumed = Files.exists(file);
    if (!isResumed) {
      values.putAll(Map.of("format", FORMAT, "source", sourceId, "target", targetId));
      return;
    }
    try (InputStream in = Files.newInputStream(file)) {
      values.load(in);
    } catch (IOException | IllegalArgumentException e) {
      throw unusable("cannot be read: " + Failures.reason(e));
    }
    if (!FORMAT.equals(values.getProperty("format"))) {
      throw unusable("was not written by this version of trimaran import");
    }
    requireSame("source", sourceId);
    requireSame("target", targetId);
  }

  private void requireSame(String side, String id) {
    String stored = values.getProperty(side);
    if (!id.equals(stored)) {
      throw unusable(
          "belongs to an import with another %s (%s, not %s)".formatted(side, stored, id));
    }
  }

  private TrimaranException unusable(String reason) {
    return TrimaranException.wrongState(
        "BAD_STATE",
        "the state file " + file + " " + reason,
        "to start a new import, delete the file or choose another file with --state");
  }

  /** Returns whether an earlier command began this import. */
  public boolean isResumed() {
    return isResumed;
  }

  public Optional<String> get(String name) {
    return Optional.ofNullable(values.getProperty(name));
  }

  /** Returns a stored number, or 0 if the name has no value. */
  public long number(String name) {
    try {
      return get(name).map(Long::parseLong).orElse(0L);
    } catch (NumberFormatException _) {
      throw unusable("is damaged: " + name + " is not a number");
    }
  }

  Path file() {
    return file;
  }

  /** Returns the file of the {@link OwnedData}. */
  Path ownedFile() {
    return file.resolveSibling(file.getFileName() + ".owned");
  }

  /** Returns when the file was last written, in milliseconds since the epoch. */
  public long savedMs() {
    return file.toFile().lastModified();
  }

  /** Adds or replaces values, which the next {@link #save} writes. */
  public void put(Map<String, String> changes) {
    values.putAll(changes);
  }

  /** Adds or replaces the given values, and writes the file atomically and durably. */
  public void save(Map<String, String> changes) {
    values.putAll(changes);
    try {
      DurableFiles.replace(
          file, out -> values.store(out, "State of an unfinished trimaran import"));
    } catch (IOException e) {
      throw TrimaranException.failed(
          "BAD_STATE",
          "cannot write the state file " + file + ": " + Failures.describe(e),
          "choose a file in a writable directory with --state");
    }
  }

  void delete() throws IOException {
    DurableFiles.delete(file);
    DurableFiles.delete(ownedFile());
  }
}
