package dev.trimaran.cli.completion;

import dev.trimaran.cli.output.ConsoleCommand;
import java.util.Map;
import java.util.function.Supplier;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code trimaran completion}. */
@Command(
    name = "completion",
    description = "Prints a shell completion script for bash, zsh or fish.",
    footer = {
      "",
      "Examples:",
      "  source <(trimaran completion bash)",
      "  source <(trimaran completion zsh)",
      "  trimaran completion fish | source"
    })
public final class CompletionCommand extends ConsoleCommand {

  /** The supported shells. */
  enum Shell {
    bash,
    zsh,
    fish
  }

  private final Supplier<CommandLine> wholeCommand;

  @Parameters(
      paramLabel = "SHELL",
      description = "Shell to generate the script for: bash, zsh or fish.")
  Shell shell = Shell.bash;

  public CompletionCommand(Supplier<CommandLine> wholeCommand) {
    this.wholeCommand = wholeCommand;
  }

  @Override
  public void run() {
    CommandLine command = wholeCommand.get();
    String script =
        switch (shell) {
          case bash, zsh -> AutoComplete.bash("trimaran", command);
          case fish -> FishScript.of(command);
        };
    output().result(Map.of("shell", shell.name(), "script", script), script.stripTrailing());
  }
}
