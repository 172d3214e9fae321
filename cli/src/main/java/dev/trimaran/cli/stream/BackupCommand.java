package dev.trimaran.cli.stream;

import dev.trimaran.admin.backup.EventBackups;
import dev.trimaran.cli.output.Console;
import dev.trimaran.cli.output.Output;
import dev.trimaran.cli.output.OutputOptions;
import dev.trimaran.cli.output.ProgressLine;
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
final class BackupCommand implements Runnable {

  private final Console console;

  @Mixin private final EventOptions connection = new EventOptions();
  @Mixin private final OutputOptions output = new OutputOptions();

  @Option(
      names = "--to",
      paramLabel = "DIRECTORY",
      required = true,
      description = "Directory to write the backup to.")
  Path directory = Path.of("");

  BackupCommand(Console console) {
    this.console = console;
  }

  @Override
  public void run() {
    Output printer = output.on(console);
    EventBackups.Summary backup;
    try (var progress = new ProgressLine(printer)) {
      backup = new EventBackups(connection.connect().config()).update(directory, progress);
    }
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("directory", directory.toString());
    data.put("position", backup.position());
    data.put("lastIndex", backup.lastIndex());
    data.put("bytes", backup.bytes());
    data.put("addedBytes", backup.addedBytes());
    printer.result(
        data,
        String.format(
            Locale.ROOT,
            "%s has all events up to position %d (%d bytes, %d of them new)",
            directory,
            backup.position(),
            backup.bytes(),
            backup.addedBytes()));
  }
}
