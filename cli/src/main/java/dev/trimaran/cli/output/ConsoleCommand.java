package dev.trimaran.cli.output;

import dev.trimaran.cli.model.ExitCode;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** A subcommand that prints its results in the format that {@code --output} selects. */
public abstract class ConsoleCommand implements Callable<Integer> {

  @Option(
      names = {"-o", "--output"},
      defaultValue = "table",
      paramLabel = "FORMAT",
      description = "Output format for results and errors: table, json or yaml (default: table).")
  OutputFormat outputFormat = OutputFormat.table;

  private @Nullable Console console;

  /** Sets the standard streams. Like the options, they are set before the subcommand runs. */
  public final void attach(Console streams) {
    console = streams;
  }

  /** Runs the subcommand. A failure is thrown, and its type determines the exit code. */
  public abstract void run() throws IOException, InterruptedException;

  @Override
  public final Integer call() throws IOException, InterruptedException {
    run();
    return ExitCode.OK.number();
  }

  protected final Console console() {
    return Objects.requireNonNull(console, "the subcommand has no console");
  }

  protected final Output output() {
    return new Output(console(), outputFormat);
  }
}
