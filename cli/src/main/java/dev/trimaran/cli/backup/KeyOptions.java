package dev.trimaran.cli.backup;

import dev.trimaran.operations.backup.BackupKeys;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for the encryption keys, which {@code backup} and {@code stream backup} share. */
public final class KeyOptions {

  @Option(
      names = "--keys-to",
      paramLabel = "FILE",
      description =
          "Also export the keys that encrypt personal data to this file, which must be outside the"
              + " backup. If the event store has such keys, either this option or --no-keys is"
              + " required.")
  @Nullable Path file;

  @Option(
      names = "--no-keys",
      description =
          "Do not export the keys that encrypt personal data. That data can then be restored only"
              + " with a separate export by trimaran stream keys.")
  boolean isDeclined;

  public BackupKeys resolve() {
    return new BackupKeys(Optional.ofNullable(file), isDeclined);
  }

  /** Adds the export, if any, to a command's data, and returns the text to append to its output. */
  public String report(long subjects, Map<String, Object> data) {
    if (file == null) {
      return "";
    }
    data.put("keys", Map.of("file", file.toString(), "subjects", subjects));
    return "\n" + file + " has the keys of " + subjects + " subjects; delete any earlier exports";
  }
}
