package dev.trimaran.cli.stream;

import dev.trimaran.cli.model.CliError;
import dev.trimaran.cli.model.ExitCode;
import dev.trimaran.cli.model.Failures;
import dev.trimaran.cli.output.Console;
import dev.trimaran.cli.output.OutputOptions;
import dev.trimaran.events.client.subjects.ImportResp;
import dev.trimaran.events.client.subjects.SubjectKey;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code trimaran stream keys}. */
@Command(
    name = "keys",
    description = {
      "Writes the keys of all subjects to a file, or gives them back to a restored cluster.",
      "Backups do not contain the keys. They are wrapped by the master key."
    },
    mixinStandardHelpOptions = true)
final class KeysCommand implements Callable<Integer> {

  private final Console console;

  @Mixin private final EventOptions connection = new EventOptions();
  @Mixin private final OutputOptions output = new OutputOptions();

  @ArgGroup(exclusive = true, multiplicity = "1")
  KeyTransfer way = new KeyTransfer();

  @Option(
      names = "--force",
      description = "Replace the file even if it has keys that the event store lacks.")
  boolean force;

  /** Where they go. */
  static final class KeyTransfer {
    @Option(
        names = "--to",
        paramLabel = "FILE",
        description = "Write; an earlier file is replaced.")
    @Nullable Path to;

    @Option(names = "--from", paramLabel = "FILE", description = "Read, and give them back.")
    @Nullable Path from;
  }

  KeysCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    try {
      if (way.to != null) {
        write(way.to);
      } else if (way.from != null) {
        read(way.from);
      }
      return ExitCode.OK.number();
    } catch (IOException e) {
      throw new CliError(ExitCode.FAILED, "BAD_FILE", Failures.ofFile(e), "");
    }
  }

  private void write(Path path) throws IOException {
    List<SubjectKey> exported =
        connection.ask(client -> {
          List<SubjectKey> all = new ArrayList<>();
          client.exportKeys().forEachRemaining(all::add);
          return all;
        });
    KeyFile file = new KeyFile(path);
    if (!force) {
      file.checkNothingIsLost(exported);
    }
    List<SubjectKey> keys = exported.stream().filter(key -> !key.getWrapped().isEmpty()).toList();
    file.write(keys);
    long subjects = keys.stream().map(SubjectKey::getSubject).distinct().count();
    output
        .on(console)
        .answer(
            Map.of("file", path.toString(), "subjects", subjects),
            path + " has the keys of " + subjects + " subjects; remove earlier copies");
  }

  private void read(Path path) throws IOException {
    List<SubjectKey> keys = new KeyFile(path).read();
    ImportResp answer = connection.ask(client -> client.importKeys(keys));
    output
        .on(console)
        .answer(
            Map.of("taken", answer.getTaken(), "leftOut", answer.getLeftOut()),
            String.format(
                Locale.ROOT,
                "%d keys are there; %d are left out, for their subjects were forgotten here",
                answer.getTaken(),
                answer.getLeftOut()));
  }
}
