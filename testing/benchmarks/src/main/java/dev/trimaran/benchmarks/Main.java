package dev.trimaran.benchmarks;

import dev.trimaran.base.file.HomePaths;
import dev.trimaran.benchmarks.cache.cluster.ClusterCommand;
import dev.trimaran.benchmarks.cache.commands.CommandsCommand;
import dev.trimaran.benchmarks.events.EventOperationsCommand;
import dev.trimaran.benchmarks.events.EventsCommand;
import dev.trimaran.benchmarks.events.ToolkitCommand;
import dev.trimaran.benchmarks.events.WorkersCommand;
import dev.trimaran.benchmarks.kv.KvCommand;
import dev.trimaran.benchmarks.kv.KvOperationsCommand;
import dev.trimaran.benchmarks.kv.LocksCommand;
import dev.trimaran.benchmarks.kv.RestartCommand;
import dev.trimaran.benchmarks.library.ApiCommand;
import dev.trimaran.benchmarks.library.EmbeddedCommand;
import dev.trimaran.benchmarks.library.RaftCommand;
import dev.trimaran.benchmarks.library.SpringCommand;
import dev.trimaran.benchmarks.library.SpringServerCommand;
import dev.trimaran.benchmarks.projections.ProjectionsCommand;
import dev.trimaran.benchmarks.startup.FirstLockCommand;
import dev.trimaran.benchmarks.startup.IdleCommand;
import dev.trimaran.benchmarks.startup.TestClusterCommand;
import dev.trimaran.benchmarks.startup.UpCommand;
import java.nio.file.Path;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** Entry point of {@code trimaran bench}. */
@Command(
    name = "trimaran bench",
    mixinStandardHelpOptions = true,
    description = {
      "Runs benchmarks that compare Trimaran with other systems on this machine.",
      "The exit code is 1 if a benchmark fails, and 2 for an invalid command line."
    },
    footer = {"", "Examples:", "  trimaran bench all --quick", "  trimaran bench kv"},
    subcommands = {
      AllCommand.class,
      ReportCommand.class,
      UpCommand.class,
      IdleCommand.class,
      LatencyCommand.class,
      TestClusterCommand.class,
      FirstLockCommand.class,
      LocksCommand.class,
      KvCommand.class,
      KvOperationsCommand.class,
      RestartCommand.class,
      CacheBenchCommand.class,
      CommandsCommand.class,
      ClusterCommand.class,
      EmbeddedCommand.class,
      SpringCommand.class,
      SpringServerCommand.class,
      EventsCommand.class,
      EventOperationsCommand.class,
      ProjectionsCommand.class,
      WorkersCommand.class,
      ToolkitCommand.class,
      RaftCommand.class,
      ApiCommand.class
    })
public final class Main {

  private Main() {}

  public static void main(String[] args) {
    // The client libraries of the systems being compared log so much that the benchmark's progress
    // messages would be hard to see.
    System.setProperty("trimaran.log.level", "warn");
    System.exit(commandLine().execute(args));
  }

  static CommandLine commandLine() {
    CommandLine line = new CommandLine(new Main());
    line.registerConverter(Path.class, HomePaths::of);
    line.setExecutionExceptionHandler((failure, command, parsed) -> {
      command.getErr().println("trimaran bench: " + failure.getMessage());
      return 1;
    });
    return line;
  }
}
