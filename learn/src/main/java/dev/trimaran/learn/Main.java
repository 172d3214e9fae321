package dev.trimaran.learn;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.file.CommandLineText;
import dev.trimaran.base.file.HomePaths;
import dev.trimaran.learn.project.LearnException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Arrays;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/**
 * The entry point of {@code trimaran learn}. It exits with 0 on success, 1 on failure, and 2 for an
 * invalid command line.
 */
@Command(
    name = "trimaran learn",
    mixinStandardHelpOptions = true,
    scope = CommandLine.ScopeType.INHERIT,
    description =
        "Runs a twelve-week course on distributed systems, with lessons, exercises and a grader.",
    footer = {
      "%nExamples:",
      "  trimaran learn hunt 1          # a ten-minute puzzle",
      "  trimaran learn init 1 ~/lab    # set up the first week",
      "  trimaran learn check --dir ~/lab",
      "%nThe init command copies the lessons and the course guide into your project.",
      "Start with docs/learn/README.md there."
    },
    subcommands = {
      ListCommand.class,
      HuntCommand.class,
      InitCommand.class,
      CheckCommand.class,
      WatchCommand.class,
      HintCommand.class,
      StatusCommand.class,
      FinaleCommand.class,
      GradeCommand.class,
      HandoutCommand.class
    })
public final class Main {

  private Main() {}

  public static void main(String[] decoded) {
    var out = new PrintWriter(System.out, true, UTF_8);
    var err = new PrintWriter(System.err, true, UTF_8);
    String[] args;
    try {
      args = CommandLineText.arguments(decoded);
    } catch (IllegalArgumentException e) {
      err.println("trimaran learn: " + e.getMessage());
      System.exit(CommandLine.ExitCode.USAGE);
      return;
    }
    // Discard System.out and System.err, because a thread that is stuck in the learner's code could
    // keep printing after the verdict.
    System.setOut(new PrintStream(OutputStream.nullOutputStream(), false, UTF_8));
    System.setErr(System.out);
    Thread.currentThread().setUncaughtExceptionHandler((thread, e) -> e.printStackTrace(err));
    int first = args.length > 0 && args[0].equals("learn") ? 1 : 0; // The launchers pass that word.
    System.exit(run(out, err, Arrays.copyOfRange(args, first, args.length)));
  }

  static int run(PrintWriter out, PrintWriter err, String... args) {
    var line = new CommandLine(new Main()).setOut(out).setErr(err).setExpandAtFiles(false);
    line.registerConverter(Path.class, HomePaths::of);
    line.setExecutionExceptionHandler((failure, _, _) -> {
      boolean expected =
          failure instanceof LearnException || failure instanceof IllegalArgumentException;
      err.println("trimaran learn: " + (expected ? failure.getMessage() : failure));
      return 1;
    });
    int code = line.execute(args);
    out.flush();
    err.flush();
    return code;
  }
}
