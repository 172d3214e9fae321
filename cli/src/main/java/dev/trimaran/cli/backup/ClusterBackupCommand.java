package dev.trimaran.cli.backup;

import dev.trimaran.admin.backup.BackupDirectory;
import dev.trimaran.admin.format.BackupManifest;
import dev.trimaran.admin.model.ProgressListener;
import dev.trimaran.admin.text.ByteSize;
import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.cli.output.ProgressLine;
import dev.trimaran.client.failure.TrimaranException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code trimaran backup}. */
@Command(
    name = "backup",
    description = {
      "Backs up a running cluster, or verifies a backup.",
      "The backup includes the key-value store and the event store, and optionally the cache. It"
          + " replaces an earlier backup in the same directory only once it is complete, and copies"
          + " only the events that the earlier backup lacks."
    },
    footer = {
      "",
      "Examples:",
      "  trimaran backup --to ./backup",
      "  trimaran backup --to ./backup --cache --keys-to subjects.keys",
      "  trimaran backup --to ./backup --endpoints db1 --credentials prod.conf",
      "  trimaran backup --verify ./backup"
    })
public final class ClusterBackupCommand extends ConsoleCommand {

  @Option(
      names = "--to",
      paramLabel = "DIRECTORY",
      description = "Directory to write the backup to.")
  @Nullable Path to;

  @Option(
      names = "--verify",
      paramLabel = "DIRECTORY",
      description = "Check the backup in this directory instead of taking one. Needs no cluster.")
  @Nullable Path verify;

  @Option(
      names = "--keys-to",
      paramLabel = "FILE",
      description =
          "Also export the keys that encrypt personal data to this file, which must be outside the"
              + " backup.")
  @Nullable Path keysTo;

  @Option(
      names = "--allow-fewer-keys",
      description =
          "Replace the earlier backup even if the cache or the key-value store has lost most of its"
              + " keys since then.")
  boolean allowFewerKeys;

  @Mixin private final Sources sources = new Sources();

  private final Map<String, Object> data = new LinkedHashMap<>();
  private final List<String> lines = new ArrayList<>();

  @Override
  public void run() throws IOException, InterruptedException {
    try (var progress = new ProgressLine(output())) {
      if (to != null && verify == null) {
        backUp(to, progress);
      } else if (verify != null && to == null && keysTo == null && !allowFewerKeys) {
        describe(verify, new BackupDirectory(verify, progress).verify(), "valid");
      } else {
        throw TrimaranException.usage(
            "either --to or --verify is needed, and --keys-to and --allow-fewer-keys go only with --to",
            "take a backup with --to DIRECTORY, or check one with --verify DIRECTORY");
      }
    }
    output().result(data, out -> lines.forEach(out::println));
  }

  private void backUp(Path directory, ProgressListener progress)
      throws IOException, InterruptedException {
    var options = new BackupDirectory.Options(allowFewerKeys, Optional.ofNullable(keysTo));
    var backup = new BackupDirectory(directory, progress).update(sources.resolve(), options);
    describe(directory, backup, "complete");
    if (keysTo != null) {
      long subjects = backup.subjects();
      data.put("keys", Map.of("file", keysTo.toString(), "subjects", subjects));
      lines.add(keysTo + " has the keys of " + subjects + " subjects; delete any earlier exports");
    }
  }

  private void describe(Path directory, BackupDirectory.Summary backup, String state) {
    BackupManifest manifest = backup.manifest();
    long bytes = backup.bytes();
    data.put("directory", directory.toString());
    data.put("started", manifest.started().toString());
    data.put("bytes", bytes);
    lines.add(
        "%s: %s has everything that was acknowledged before %s (%s)"
            .formatted(state, directory, manifest.started(), ByteSize.text(bytes)));
    manifest.contents().cacheKeys().ifPresent(keys -> add("cache", "keys", keys));
    manifest.contents().store().ifPresent(store -> add("store", "revision", store.revision()));
    manifest.contents().eventPosition().ifPresent(position -> add("events", "position", position));
  }

  private void add(String system, String measure, long value) {
    data.put(system, Map.of(measure, value));
    lines.add("  %-7s %-9s %s".formatted(system, measure, value));
  }
}
