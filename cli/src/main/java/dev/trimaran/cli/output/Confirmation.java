package dev.trimaran.cli.output;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.client.failure.TrimaranException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.Locale;
import picocli.CommandLine.Option;

/** Prompts for confirmation before an irreversible operation. */
public final class Confirmation {

  @Option(names = "--yes", description = "Do not prompt for confirmation.")
  boolean yes;

  /**
   * Returns normally if the user confirms the operation or has passed {@code --yes}.
   *
   * @param loss a sentence that describes what will be lost
   * @throws TrimaranException if the user does not confirm, or standard input is closed
   */
  public void require(Console console, String loss) {
    if (yes) {
      return;
    }
    console.err().printf("%s Continue? [y/N] ", loss);
    console.err().flush();
    String answer;
    try {
      answer = new BufferedReader(new InputStreamReader(console.in(), UTF_8)).readLine();
    } catch (IOException e) {
      answer = null;
    }
    if (answer == null || !answer.strip().toLowerCase(Locale.ROOT).startsWith("y")) {
      throw TrimaranException.failed(
          "NOT_CONFIRMED",
          "the operation was not confirmed, so nothing was changed",
          "answer y, or pass --yes");
    }
  }
}
