package dev.trimaran.cli.stream;

import dev.trimaran.cli.backup.KeyOptions;
import dev.trimaran.cli.backup.Omission;
import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.cli.output.ProgressLine;
import dev.trimaran.operations.backup.EventBackups;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code trimaran stream backup}. */
@Command(
    name = "backup",
    description = {
      "Backs up all events while the cluster keeps running.",
      "If the directory contains an earlier backup, only newer events are copied."
    },
    footer = {"", "Example:", "  trimaran stream backup --to ./backup"})
final class BackupCommand extends ConsoleCommand {

  @Mixin private final EventOptions connection = new EventOptions();

  @Option(
      names = "--to",
      paramLabel = "DIRECTORY",
      required = true,
      description = "Directory to write the backup to.")
  Path directory = Path.of("");

  @Mixin private final KeyOptions keys = new KeyOptions();

  @Override
  public void run() throws InterruptedException {
    EventBackups.Summary backup;
    try (var progress = new ProgressLine(output())) {
      backup =
          new EventBackups(connection.connect().config())
              .update(directory, keys.resolve(), progress);
    }
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("directory", directory.toString());
    data.put("position", backup.position());
    data.put("lastIndex", backup.lastIndex());
    data.put("bytes", backup.bytes());
    data.put("addedBytes", backup.addedBytes());
    String omitted = Omission.report(Omission.OF_EVENT_LOG, data);
    String exported = keys.report(backup.subjects(), data);
    output()
        .result(
            data,
            String.format(
                    Locale.ROOT,
                    "%s has all events up to position %d (%d bytes, %d of them new)",
                    directory,
                    backup.position(),
                    backup.bytes(),
                    backup.addedBytes())
                + omitted
                + exported);
  }
}
