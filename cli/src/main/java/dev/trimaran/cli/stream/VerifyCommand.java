package dev.trimaran.cli.stream;

import dev.trimaran.admin.format.ClusterBackup;
import dev.trimaran.cli.model.ExitCode;
import dev.trimaran.cli.output.Console;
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
import picocli.CommandLine.Parameters;

/** {@code trimaran stream verify}. */
@Command(
    name = "verify",
    description = "Checks that a backup is complete and not corrupt.",
    footer = {"", "Example:", "  trimaran stream verify ./backup"},
    mixinStandardHelpOptions = true)
final class VerifyCommand implements Callable<Integer> {

  private final Console console;

  @Mixin private final OutputOptions output = new OutputOptions();

  @Parameters(paramLabel = "BACKUP", description = "Directory written by trimaran stream backup.")
  Path path = Path.of("");

  VerifyCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    if (ClusterBackup.existsIn(path)) {
      throw TrimaranException.failed(
          "BAD_BACKUP",
          path + " is the backup of a whole cluster",
          "check it with: trimaran backup --verify " + path);
    }
    try {
      Backup backup = Backup.open(path);
      if (backup.isEmpty()) {
        throw TrimaranException.wrongState(
            "NO_BACKUP",
            "there is no backup in " + path,
            "create one with: trimaran stream backup --to " + path);
      }
      backup.verifyEntries();
      if (!backup.isComplete()) {
        throw TrimaranException.failed(
            "BROKEN_OFF",
            "the backup in " + path + " is not corrupt, but it is incomplete",
            "resume it with: trimaran stream backup --to " + path);
      }
      Map<String, Object> data = new LinkedHashMap<>();
      data.put("sound", true);
      data.put("position", backup.nextPosition());
      data.put("lastIndex", backup.lastIndex());
      data.put("parts", backup.parts());
      data.put("bytes", backup.bytes());
      output
          .on(console)
          .result(
              data,
              String.format(
                  Locale.ROOT,
                  "valid: all events up to position %d, %d bytes in %d parts",
                  backup.nextPosition(),
                  backup.bytes(),
                  backup.parts()));
      return ExitCode.OK.number();
    } catch (IOException e) {
      throw TrimaranException.failed("BAD_BACKUP", Failures.describe(e), "");
    }
  }
}
