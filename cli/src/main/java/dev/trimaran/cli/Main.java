package dev.trimaran.cli;

import dev.trimaran.base.file.CommandLineText;
import dev.trimaran.cli.model.ExitCode;
import dev.trimaran.cli.output.Console;
import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;

/** Entry point of the {@code trimaran} command. */
public final class Main {

  private Main() {}

  public static void main(String[] args) throws InterruptedException {
    // Windows has no shell that could wait before it ends a fault.
    long delaySeconds = Long.getLong("trimaran.delay-seconds", 0);
    if (delaySeconds > 0) {
      Thread.sleep(1000 * delaySeconds);
    }
    int exit = run(args);
    // Prefer Runtime.halt to System.exit, which loads a logger and therefore takes longer than a
    // typical request. However, halt skips shutdown hooks. Debugging tools and the databases that
    // the proj subcommand opens need those hooks.
    if (System.getenv("TRIMARAN_DEBUG") != null || List.of(args).contains("proj")) {
      System.exit(exit);
    }
    if (args.length > 0 && args[0].equals("up")) {
      ImmediateExit.exit(exit);
    }
    Runtime.getRuntime().halt(exit);
  }

  /** Runs one command line on the standard streams of this process and returns its exit code. */
  static int run(String... args) {
    // Without this property, picocli searches every jar for Groovy.
    System.setProperty("picocli.disable.closures", "true");
    PrintStream out = openUtf8Stream(FileDescriptor.out);
    PrintStream err = openUtf8Stream(FileDescriptor.err);
    boolean terminal = System.console() != null && System.console().isTerminal();
    Locale.setDefault(Locale.ROOT); // Output and file names must not depend on the user's locale.
    if (System.getenv("TRIMARAN_DEBUG") == null) {
      // Suppress the verbose logging of failed connections by libraries.
      System.setProperty("java.util.logging.config.class", SilentLogging.class.getName());
    }
    int exit = run(args, new Console(System.in, out, err, terminal));
    if (out.checkError() && exit == 0 && isOutputAFile()) {
      err.println("trimaran: cannot write to standard output, so the output is incomplete");
      err.println("  next: check the free space; the command itself has been executed");
      exit = ExitCode.FAILED.number();
    }
    err.flush();
    return exit;
  }

  /**
   * Returns whether standard output is a file. Write errors matter only for a file. On a pipe, a
   * write error only means that a reader such as {@code head} has read all it needs.
   */
  private static boolean isOutputAFile() {
    try {
      return new FileOutputStream(FileDescriptor.out).getChannel().position() >= 0;
    } catch (IOException _) {
      return false; // A pipe has no position.
    }
  }

  private static int run(String[] args, Console console) {
    String[] typed;
    try {
      typed = CommandLineText.arguments(args);
      CommandLineText.requireDecodable(System.getenv(), "TRIMARAN_");
    } catch (IllegalArgumentException e) {
      console.err().println("trimaran: " + e.getMessage());
      return ExitCode.USAGE.number();
    }
    if (typed.length == 2 && typed[0].equals(FaultRequests.COMMAND)) {
      new FaultRequests(typed[1]).serve(console);
      return ExitCode.OK.number();
    }
    return new Cli(console).run(typed);
  }

  /** A {@code java.util.logging} configuration that installs no handler. */
  public static final class SilentLogging {}

  /**
   * Opens a UTF-8 stream regardless of the locale, so that keys and values are printed unchanged.
   */
  private static PrintStream openUtf8Stream(FileDescriptor descriptor) {
    return new PrintStream(
        new BufferedOutputStream(new FileOutputStream(descriptor)), true, StandardCharsets.UTF_8);
  }
}
