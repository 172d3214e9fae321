package dev.trimaran.cli.stream;

import dev.trimaran.cli.model.ExitCode;
import dev.trimaran.cli.output.Console;
import dev.trimaran.cli.output.Output;
import dev.trimaran.cli.output.OutputOptions;
import dev.trimaran.client.failure.Failures;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.events.client.archive.Backup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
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
    footer = {"", "Example:", "  trimaran stream backup --to ./backup"},
    mixinStandardHelpOptions = true)
final class BackupCommand implements Callable<Integer> {

  private static final long PROGRESS_INTERVAL_NANOS = 1_000_000_000L;

  private final Console console;

  @Mixin private final EventOptions connection = new EventOptions();
  @Mixin private final OutputOptions output = new OutputOptions();

  @Option(
      names = "--to",
      paramLabel = "DIRECTORY",
      required = true,
      description = "Directory to write the backup to.")
  Path directory = Path.of("");

  private long lastReportNanos = System.nanoTime();

  BackupCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    Output printer = output.on(console);
    try {
      Backup before = Backup.open(directory);
      long position =
          new EventBackups(connection)
              .update(before, (last, targetIndex) -> reportProgress(printer, last, targetIndex));
      Backup after = Backup.open(directory);
      Map<String, Object> data = new LinkedHashMap<>();
      data.put("directory", directory.toString());
      data.put("position", position);
      data.put("lastIndex", after.lastIndex());
      data.put("bytes", after.bytes());
      data.put("addedBytes", after.bytes() - before.bytes());
      printer.result(
          data,
          String.format(
              Locale.ROOT,
              "%s has all events up to position %d (%d bytes, %d of them new)",
              directory,
              position,
              after.bytes(),
              after.bytes() - before.bytes()));
      return ExitCode.OK.number();
    } catch (IOException e) {
      throw TrimaranException.failed("NO_BACKUP", Failures.describe(e), "");
    }
  }

  private void reportProgress(Output printer, long last, long targetIndex) {
    if (System.nanoTime() - lastReportNanos >= PROGRESS_INTERVAL_NANOS) {
      lastReportNanos = System.nanoTime();
      printer.progress(
          String.format(
              Locale.ROOT,
              "%d of %d entries (%d %%)",
              last,
              targetIndex,
              100 * last / targetIndex));
    }
  }
}
