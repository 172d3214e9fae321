package dev.trimaran.cli.backup;

import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.cli.output.ProgressLine;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.operations.backup.BackupDirectory;
import dev.trimaran.operations.backup.BackupKeys;
import dev.trimaran.operations.format.BackupManifest;
import dev.trimaran.operations.model.ProgressListener;
import dev.trimaran.operations.text.ByteSize;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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

  @Mixin private final KeyOptions keys = new KeyOptions();

  @Option(
      names = "--allow-fewer-keys",
      description =
          "Replace the earlier backup even if the cache or the key-value store has lost most of its"
              + " keys since then.")
  boolean allowFewerKeys;

  @Mixin private final Sources sources = new Sources();

  private final Map<String, Object> data = new LinkedHashMap<>();
  private final StringBuilder text = new StringBuilder();

  @Override
  public void run() throws IOException, InterruptedException {
    try (var progress = new ProgressLine(output())) {
      if (to != null && verify == null) {
        backUp(to, progress);
      } else if (verify != null
          && to == null
          && keys.resolve().equals(BackupKeys.UNDECIDED)
          && !allowFewerKeys) {
        describe(verify, new BackupDirectory(verify, progress).verify(), "valid");
      } else {
        throw TrimaranException.usage(
            "either --to or --verify is needed, and --keys-to, --no-keys and --allow-fewer-keys go"
                + " only with --to",
            "take a backup with --to DIRECTORY, or check one with --verify DIRECTORY");
      }
    }
    output().result(data, text.toString());
  }

  private void backUp(Path directory, ProgressListener progress)
      throws IOException, InterruptedException {
    var options = new BackupDirectory.Options(allowFewerKeys, keys.resolve());
    var backup = new BackupDirectory(directory, progress).update(sources.resolve(), options);
    describe(directory, backup, "complete");
    text.append(keys.report(backup.subjects(), data));
  }

  private void describe(Path directory, BackupDirectory.Summary backup, String state) {
    BackupManifest manifest = backup.manifest();
    long bytes = backup.bytes();
    data.put("directory", directory.toString());
    data.put("started", manifest.started().toString());
    data.put("bytes", bytes);
    text.append(
        "%s: %s has the writes to these systems that were acknowledged before %s (%s)"
            .formatted(state, directory, manifest.started(), ByteSize.text(bytes)));
    manifest.contents().cacheKeys().ifPresent(count -> add("cache", "keys", count));
    manifest.contents().store().ifPresent(store -> add("store", "revision", store.revision()));
    manifest.contents().eventPosition().ifPresent(position -> add("events", "position", position));
    text.append(Omission.report(omissions(manifest.contents()), data));
  }

  private static List<Omission> omissions(BackupManifest.Contents contents) {
    List<Omission> omitted = new ArrayList<>();
    if (contents.store().isEmpty()) {
      omitted.add(Omission.STORE);
    }
    omitted.add(contents.cacheKeys().isEmpty() ? Omission.CACHE : Omission.CACHE_SETTINGS);
    omitted.add(contents.eventPosition().isEmpty() ? Omission.EVENTS : Omission.KEYS);
    return omitted;
  }

  private void add(String system, String measure, long value) {
    data.put(system, Map.of(measure, value));
    text.append("\n  %-7s %-9s %s".formatted(system, measure, value));
  }
}
