package dev.trimaran.cli.stream;

import dev.trimaran.cli.model.CliError;
import dev.trimaran.cli.model.ExitCode;
import dev.trimaran.cli.output.Confirmation;
import dev.trimaran.cli.output.Console;
import dev.trimaran.cli.output.OutputOptions;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code trimaran stream forget}. */
@Command(
    name = "forget",
    description = {
      "Erases a subject's personal data for ever by deleting its encryption key.",
      "The subject is the $subject in the metadata of events. The data can never be read again,"
          + " here or in any backup."
    },
    mixinStandardHelpOptions = true)
final class ForgetCommand implements Runnable {

  private final Console console;

  @Mixin private final EventOptions connection = new EventOptions();
  @Mixin private final OutputOptions output = new OutputOptions();
  @Mixin private final Confirmation confirmation = new Confirmation();

  @Parameters(paramLabel = "SUBJECT")
  String subject = "";

  ForgetCommand(Console console) {
    this.console = console;
  }

  @Override
  public void run() {
    confirmation.require(console, "All data of '" + subject + "' will be lost for ever.");
    boolean forgotten = connection.change(client -> client.forget(subject));
    if (!forgotten) {
      throw new CliError(
          ExitCode.NOT_FOUND,
          "NO_SUBJECT",
          "no key of subject '" + subject + "' is there: it never had data, or is forgotten",
          "");
    }
    output.on(console).answer(Map.of("subject", subject, "forgotten", true), "OK");
  }
}
