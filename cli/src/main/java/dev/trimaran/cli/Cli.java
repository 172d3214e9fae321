package dev.trimaran.cli;

import dev.trimaran.base.file.HomePaths;
import dev.trimaran.base.hosting.Release;
import dev.trimaran.cli.backup.ClusterBackupCommand;
import dev.trimaran.cli.cache.CacheCommand;
import dev.trimaran.cli.cert.CertCommand;
import dev.trimaran.cli.cluster.DownCommand;
import dev.trimaran.cli.cluster.FaultCommand;
import dev.trimaran.cli.cluster.LogsCommand;
import dev.trimaran.cli.cluster.PsCommand;
import dev.trimaran.cli.cluster.RestoreClusterCommand;
import dev.trimaran.cli.cluster.UpCommand;
import dev.trimaran.cli.completion.CompletionCommand;
import dev.trimaran.cli.connection.TlsOptions;
import dev.trimaran.cli.demo.DemoCommand;
import dev.trimaran.cli.demo.RunningDemos;
import dev.trimaran.cli.kv.KvCommand;
import dev.trimaran.cli.member.MemberCommand;
import dev.trimaran.cli.migration.ImportCommand;
import dev.trimaran.cli.model.ExitCode;
import dev.trimaran.cli.model.Subcommand;
import dev.trimaran.cli.output.Console;
import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.cli.output.Output;
import dev.trimaran.cli.output.OutputFormat;
import dev.trimaran.cli.projection.JobCommands;
import dev.trimaran.cli.projection.ProjectionCommand;
import dev.trimaran.cli.projection.WorkerCommands;
import dev.trimaran.cli.ring.RingCommand;
import dev.trimaran.cli.status.StatusCommand;
import dev.trimaran.cli.stream.StreamCommand;
import dev.trimaran.cli.stream.SubscriptionCommand;
import dev.trimaran.client.failure.Failures;
import dev.trimaran.client.failure.TrimaranException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;

/** Builds the tree of subcommands, runs a command line, and maps errors to exit codes. */
final class Cli {

  private final Console console;
  private final List<Subcommand> subcommands;

  Cli(Console console) {
    this.console = console;
    this.subcommands =
        List.of(
            Subcommand.leaf(
                "demo", () -> new DemoCommand(console, (on, words) -> new Cli(on).run(words))),
            Subcommand.leaf("up", () -> new UpCommand()),
            Subcommand.leaf("down", () -> new DownCommand()),
            Subcommand.leaf("ps", () -> new PsCommand()),
            Subcommand.leaf("logs", () -> new LogsCommand()),
            Subcommand.leaf("status", () -> new StatusCommand()),
            Subcommand.leaf("fault", () -> new FaultCommand()),
            Subcommand.leaf("backup", () -> new ClusterBackupCommand()),
            Subcommand.leaf("restore", () -> new RestoreClusterCommand()),
            Subcommand.leaf("import", () -> new ImportCommand()),
            KvCommand.tree(),
            CacheCommand.tree(),
            RingCommand.tree(),
            StreamCommand.tree(),
            SubscriptionCommand.tree(),
            ProjectionCommand.tree(),
            WorkerCommands.handlers(),
            WorkerCommands.processes(),
            JobCommands.tree(),
            MemberCommand.tree(),
            CertCommand.tree(),
            Subcommand.leaf("completion", () -> new CompletionCommand(this::withAllSubcommands)),
            Subcommand.leaf("version", () -> new VersionCommand()));
  }

  /** Runs a command line and returns its exit code. */
  int run(String... words) {
    Output output = new Output(console, format(words));
    String[] args;
    try {
      if (words.length > 1
          && words[0].equals("help")
          && Subcommands.LAUNCHER_COMMANDS.contains(words[1])) {
        return runLauncherHelp(words);
      }
      args = resolve(words);
    } catch (TrimaranException e) {
      output.error(e);
      return ExitCode.of(e).number();
    }
    CommandLine command =
        configure(command(RootCommand::new, subcommands, Set.copyOf(Arrays.asList(args))));
    command.setExecutionExceptionHandler((failure, failed, _) -> {
      if (failure instanceof InterruptedException) {
        Thread.currentThread().interrupt();
        return ExitCode.INTERRUPTED.number();
      }
      TrimaranException error =
          failure instanceof TrimaranException known
              ? TlsOptions.explain(RunningDemos.explain(known), failed.getCommandSpec())
              : unexpected(failure);
      output.error(error);
      return ExitCode.of(error).number();
    });
    command.setParameterExceptionHandler((failure, _) -> {
      output.error(
          failure.getCause() instanceof HomePaths.AmbiguousPathException path
              ? unexpected(path)
              : UsageErrors.of(failure));
      return ExitCode.USAGE.number();
    });
    command.setExecutionStrategy(parsed -> {
      new RunningDemos(parsed, output).select();
      return new CommandLine.RunLast().execute(parsed);
    });
    return command.execute(args);
  }

  /**
   * Validates the subcommands at the start of the command line. Rewrites {@code help kv put} and
   * {@code kv help put} to {@code kv put --help}, and an empty command line to {@code --help}.
   */
  private String[] resolve(String... words) {
    List<String> path = new ArrayList<>();
    List<Subcommand> next = subcommands;
    boolean isHelp = words.length == 0;
    int i = 0;
    for (; i < words.length && !next.isEmpty() && !words[i].startsWith("-"); i++) {
      String word = words[i];
      if (word.equals("help")) {
        isHelp = true;
        continue;
      }
      List<Subcommand> known = next;
      next =
          known.stream()
              .filter(subcommand -> subcommand.name().equals(word))
              .findFirst()
              .orElseThrow(() -> Subcommands.unknownSubcommandError(path, word, known))
              .subcommands();
      path.add(word);
    }
    List<String> args = new ArrayList<>(path);
    args.addAll(isHelp ? List.of("--help") : Arrays.asList(words).subList(i, words.length));
    return args.toArray(String[]::new);
  }

  /**
   * Prints the help of a subcommand that is a separate program, such as {@code bench}. For example,
   * {@code help bench kv} runs the {@code trimaran} launcher script with the arguments {@code bench
   * kv --help}.
   */
  private int runLauncherHelp(String... words) {
    List<String> command = new ArrayList<>(Arrays.asList(words).subList(1, words.length));
    command.add("--help");
    TrimaranException launchError =
        TrimaranException.usage(
            words[1] + " is a separate program with its own help text",
            "trimaran " + String.join(" ", command));
    command.addFirst(System.getProperty("trimaran.launcher", ""));
    try {
      return new ProcessBuilder(command).inheritIO().start().onExit().join().exitValue();
    } catch (IOException _) {
      throw launchError;
    }
  }

  private CommandLine configure(CommandLine command) {
    command.setOut(new PrintWriter(console.out(), true));
    command.setErr(new PrintWriter(console.err(), true));
    boolean plain = System.getenv("NO_COLOR") != null || !console.terminal();
    command.setColorScheme(CommandLine.Help.defaultColorScheme(plain ? Ansi.OFF : Ansi.AUTO));
    command.setUsageHelpAutoWidth(true);
    command.registerConverter(Path.class, HomePaths::of);
    command.setCaseInsensitiveEnumValuesAllowed(true);
    return command;
  }

  /** Returns the command with all of its subcommands. */
  CommandLine withAllSubcommands() {
    return configure(command(RootCommand::new, subcommands, Set.of()));
  }

  /**
   * Builds a command with only the subcommands that appear on the command line. If no subcommand
   * appears there, all subcommands are added, so that help and suggestions are complete.
   */
  private CommandLine command(
      Supplier<Object> object, List<Subcommand> subcommands, Set<String> words) {
    CommandLine command = new CommandLine(object.get());
    if (command.getCommand() instanceof ConsoleCommand leaf) {
      leaf.attach(console);
    }
    command.getCommandSpec().mixinStandardHelpOptions(true);
    // An argument that starts with @ is an ordinary key or value, not a file.
    command.setExpandAtFiles(false);
    if (words.contains("-V") || words.contains("--version")) {
      command.getCommandSpec().version("trimaran " + Release.version());
    }
    boolean hasNamedSubcommand =
        subcommands.stream().anyMatch(subcommand -> words.contains(subcommand.name()));
    for (Subcommand subcommand : subcommands) {
      if (!hasNamedSubcommand || words.contains(subcommand.name())) {
        command.addSubcommand(
            subcommand.name(), command(subcommand.command(), subcommand.subcommands(), words));
      }
    }
    return command;
  }

  private TrimaranException unexpected(Exception failure) {
    if (failure instanceof InvalidPathException) {
      return UsageErrors.badFileName(String.valueOf(failure.getMessage()));
    }
    if (failure instanceof HomePaths.AmbiguousPathException) {
      return TrimaranException.usage(String.valueOf(failure.getMessage()), "");
    }
    if (System.getenv("TRIMARAN_DEBUG") != null) {
      failure.printStackTrace(console.err());
    }
    Throwable cause = failure instanceof UncheckedIOException ? failure.getCause() : failure;
    return TrimaranException.failed(
        "FAILED",
        cause instanceof IOException io ? Failures.describe(io) : failure.toString(),
        "set TRIMARAN_DEBUG=1 in the environment to print a stack trace");
  }

  /**
   * Finds the {@code --output} format by scanning the arguments. Errors must be printed in that
   * format even if the command line cannot be parsed.
   */
  private static OutputFormat format(String... args) {
    List<String> words = Arrays.asList(args);
    for (OutputFormat format : OutputFormat.values()) {
      String name = format.name();
      int option = Math.max(words.indexOf("-o"), words.indexOf("--output"));
      boolean isSeparateArgument =
          option >= 0 && option + 1 < words.size() && words.get(option + 1).equals(name);
      if (isSeparateArgument
          || words.contains("-o" + name)
          || words.contains("--output=" + name)
          || words.contains("-o=" + name)) {
        return format;
      }
    }
    return OutputFormat.table;
  }
}
