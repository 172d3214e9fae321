package dev.trimaran.cli.stream;

import dev.trimaran.cli.backup.Omission;
import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.events.client.archive.Backup;
import dev.trimaran.operations.backup.EventBackups;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code trimaran stream verify}. */
@Command(
    name = "verify",
    description = "Checks that a backup is complete and not corrupt.",
    footer = {"", "Example:", "  trimaran stream verify ./backup"})
final class VerifyCommand extends ConsoleCommand {

  @Parameters(paramLabel = "BACKUP", description = "Directory written by trimaran stream backup.")
  Path path = Path.of("");

  @Override
  public void run() {
    Backup backup = EventBackups.verify(path);
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("sound", true);
    data.put("position", backup.nextPosition());
    data.put("lastIndex", backup.lastIndex());
    data.put("parts", backup.parts());
    data.put("bytes", backup.bytes());
    String omitted = Omission.report(Omission.OF_EVENT_LOG, data);
    output()
        .result(
            data,
            String.format(
                    Locale.ROOT,
                    "valid: all events up to position %d, %d bytes in %d parts",
                    backup.nextPosition(),
                    backup.bytes(),
                    backup.parts())
                + omitted);
  }
}
