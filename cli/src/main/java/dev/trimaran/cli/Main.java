package dev.trimaran.cli;

import dev.trimaran.base.file.CommandLineText;
import dev.trimaran.cli.model.ExitCode;
import dev.trimaran.cli.output.Console;
import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Properties;

/** The {@code trimaran} command. */
public final class Main {

  private Main() {}

  public static void main(String[] args) {
    int exit = run(args);
    // System.exit would load a logger, which takes longer than a request. Only the databases of
    // projections have work to do at the end, and the tools with which a process is looked at.
    if (System.getenv("TRIMARAN_DEBUG") != null || List.of(args).contains("proj")) {
      System.exit(exit);
    }
    Runtime.getRuntime().halt(exit);
  }

  /** Runs one command on the streams of this process; returns its exit code. */
  static int run(String... args) {
    // Picocli would look for Groovy in every jar.
    System.setProperty("picocli.disable.closures", "true");
    PrintStream out = stream(FileDescriptor.out);
    PrintStream err = stream(FileDescriptor.err);
    boolean terminal = System.console() != null && System.console().isTerminal();
    Locale.setDefault(Locale.ROOT); // Programs read what this prints, and files are named by it.
    if (System.getenv("TRIMARAN_DEBUG") == null) {
      // Libraries report a failed connection at length.
      System.setProperty("java.util.logging.config.class", Silence.class.getName());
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

  /** A reader that closes its pipe, as {@code head} does, has lost nothing that it wanted. */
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
      CommandLineText.requireKnown(System.getenv(), "TRIMARAN_");
    } catch (IllegalArgumentException e) {
      console.err().println("trimaran: " + e.getMessage());
      return ExitCode.USAGE.number();
    }
    return new Cli(console).run(typed);
  }

  /** A configuration of {@code java.util.logging} without a handler. */
  public static final class Silence {}

  /** UTF-8 whatever the locale says: keys and values are bytes, and no replacement is right. */
  private static PrintStream stream(FileDescriptor descriptor) {
    return new PrintStream(
        new BufferedOutputStream(new FileOutputStream(descriptor)), true, StandardCharsets.UTF_8);
  }

  /** The version of this build. */
  static String version() {
    Properties properties = new Properties();
    try (InputStream in = Main.class.getResourceAsStream("version.properties")) {
      if (in != null) {
        properties.load(in);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return properties.getProperty("version", "unknown");
  }
}
