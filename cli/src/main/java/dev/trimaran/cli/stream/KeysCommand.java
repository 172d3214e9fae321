package dev.trimaran.cli.stream;

import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.events.client.subjects.ImportResp;
import dev.trimaran.operations.backup.EventBackups;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code trimaran stream keys}. */
@Command(
    name = "keys",
    description = {
      "Exports or imports the keys that encrypt personal data.",
      "Each person (data subject) has a separate key. Backups do not contain these keys, so export"
          + " them separately and import them after a restore. The exported keys are encrypted with"
          + " the event store's master key."
    },
    footer = {
      "",
      "Examples:",
      "  trimaran stream keys --to subjects.keys",
      "  trimaran stream keys --from subjects.keys --dir ./restored"
    })
final class KeysCommand extends ConsoleCommand {

  @Mixin private final EventOptions connection = new EventOptions();

  @ArgGroup(exclusive = true, multiplicity = "1")
  KeyTransfer transfer = new KeyTransfer();

  @Option(
      names = "--force",
      description =
          "Overwrite the export file even if it contains keys that the event store does not have.")
  boolean force;

  /** The direction of the transfer: export or import. */
  static final class KeyTransfer {
    @Option(
        names = "--to",
        paramLabel = "FILE",
        description = "Export the keys to this file, replacing an earlier export.")
    @Nullable Path to;

    @Option(names = "--from", paramLabel = "FILE", description = "Import the keys from this file.")
    @Nullable Path from;
  }

  @Override
  public void run() {
    if (transfer.to != null) {
      write(transfer.to);
    } else if (transfer.from != null) {
      read(transfer.from);
    }
  }

  private void write(Path path) {
    long subjects = new EventBackups(connection.connect().config()).exportKeys(path, force);
    output()
        .result(
            Map.of("file", path.toString(), "subjects", subjects),
            path + " has the keys of " + subjects + " subjects; delete any earlier exports");
  }

  private void read(Path path) {
    ImportResp answer = new EventBackups(connection.connect().config()).importKeys(path);
    output()
        .result(
            Map.of("taken", answer.getTaken(), "leftOut", answer.getLeftOut()),
            String.format(
                Locale.ROOT,
                "%d keys imported; %d skipped because their subjects were erased in this cluster",
                answer.getTaken(),
                answer.getLeftOut()));
  }
}
