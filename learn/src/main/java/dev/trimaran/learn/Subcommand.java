package dev.trimaran.learn;

import dev.trimaran.base.hosting.Launcher;
import dev.trimaran.learn.grader.Week;
import dev.trimaran.learn.project.Project;
import dev.trimaran.learn.week.Course;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/**
 * The base class of the subcommands. It prints their output and formats commands that the user can
 * copy.
 */
abstract class Subcommand implements Callable<Integer> {

  @Spec private CommandSpec spec = CommandSpec.create();

  final void print(String line) {
    spec.commandLine().getOut().println(line);
    spec.commandLine().getOut().flush();
  }

  final void print(String format, Object first, Object... more) {
    Object[] arguments = Stream.concat(Stream.of(first), Stream.of(more)).toArray();
    print(String.format(Locale.ROOT, format, arguments));
  }

  /** Prints to standard error, so that standard output can be redirected to a file. */
  final void printProgress(String line) {
    spec.commandLine().getErr().println(line);
    spec.commandLine().getErr().flush();
  }

  final RuntimeException usageError(String message) {
    return new CommandLine.ParameterException(spec.commandLine(), message);
  }

  final Week week(int number) {
    try {
      return Course.week(number);
    } catch (IllegalArgumentException e) {
      throw usageError(String.valueOf(e.getMessage()));
    }
  }

  /**
   * Returns the name of the {@code trimaran} command as the user typed it, quoted for the shell.
   */
  static String launcherName() {
    return Launcher.quote(System.getProperty("trimaran.command", "trimaran"));
  }

  static Path launcher() {
    return Path.of(System.getProperty("trimaran.launcher", "trimaran"));
  }

  static List<String> launch(String... words) {
    return Launcher.command(launcher().toString(), List.of(words));
  }

  /**
   * Formats a path as a shell argument. The path is relative if it is inside the current directory.
   */
  static String displayPath(Path path) {
    Path here = Path.of("").toAbsolutePath();
    Path full = path.toAbsolutePath().normalize();
    return full.equals(here)
        ? "."
        : Launcher.quote((full.startsWith(here) ? here.relativize(full) : full).toString());
  }

  /** Returns the command line that runs a subcommand on this project. */
  static String command(String subcommand, Project project) {
    String root = displayPath(project.root());
    return launcherName() + " learn " + subcommand + (root.equals(".") ? "" : " --dir " + root);
  }

  /**
   * Writes the trace of a simulated run to {@code file}, and returns the command that opens the
   * file in the trace viewer.
   */
  static String writeTraceForViewer(List<String> trace, Path file) throws IOException {
    Files.createDirectories(file.toAbsolutePath().getParent());
    Files.write(file, trace);
    return launcherName() + " trace open " + displayPath(file);
  }
}
