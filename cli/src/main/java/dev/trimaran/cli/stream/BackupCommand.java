package dev.trimaran.cli.stream;

import dev.trimaran.cli.model.CliError;
import dev.trimaran.cli.model.ExitCode;
import dev.trimaran.cli.model.Failures;
import dev.trimaran.cli.output.Console;
import dev.trimaran.cli.output.Output;
import dev.trimaran.cli.output.OutputOptions;
import dev.trimaran.events.client.archive.Backup;
import dev.trimaran.events.client.archive.BackupTransfer;
import dev.trimaran.events.client.archive.BackupWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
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

  private static final long PART_BYTES = 256L << 20;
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
      long position;
      try (BackupWriter writer = before.write(PART_BYTES)) {
        position = transfer(writer, printer);
      }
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
      throw new CliError(ExitCode.FAILED, "NO_BACKUP", Failures.describe(e), "");
    }
  }

  /**
   * Copies the event store's Raft log into the backup. After a connection failure, the copy is
   * resumed, provided that the failed attempt copied at least one entry.
   */
  private long transfer(BackupWriter writer, Output printer) throws IOException {
    var transfer =
        new BackupTransfer(
            writer, (last, targetIndex) -> reportProgress(printer, last, targetIndex));
    while (true) {
      long before = writer.lastIndex();
      try {
        return connection.execute(client -> {
          try {
            return transfer.run(client::log);
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
      } catch (UncheckedIOException e) {
        IOException cause = e.getCause();
        throw cause == null ? new IOException(e) : cause;
      } catch (CliError e) {
        if (e.exit() != ExitCode.UNREACHABLE || writer.lastIndex() == before) {
          throw e;
        }
      }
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
