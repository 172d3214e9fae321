package dev.trimaran.benchmarks;

import dev.trimaran.benchmarks.projections.ProjectionsCommand;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code trimaran bench VERB}. */
@Command(
    name = "trimaran bench",
    mixinStandardHelpOptions = true,
    description = "Runs benchmarks that compare Trimaran with other systems on this machine.",
    footer = {"", "Examples:", "  trimaran bench kv", "  trimaran bench cache --quick"},
    subcommands = {
      KvBenchCommand.class,
      RestartCommand.class,
      CacheBenchCommand.class,
      CacheClusterCommand.class,
      EventsBenchCommand.class,
      ProjectionsCommand.class
    })
public final class Main {

  private Main() {}

  public static void main(String[] args) {
    // Clients of rivals tell a lot; what a benchmark tells are its lines of progress.
    System.setProperty("trimaran.log.level", "warn");
    CommandLine line = new CommandLine(new Main());
    line.setExecutionExceptionHandler((failure, command, parsed) -> {
      command.getErr().println("trimaran bench: " + failure.getMessage());
      return 1;
    });
    System.exit(line.execute(args));
  }
}
