package dev.trimaran.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cli.output.Console;
import dev.trimaran.testsupport.ChildJvm;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;

/** The result of running the command in this process, with empty standard input. */
public record Invocation(int exit, String out, String err) {

  /** Normalizes line endings across platforms. */
  public Invocation {
    out = out.replace(System.lineSeparator(), "\n");
    err = err.replace(System.lineSeparator(), "\n");
  }

  /** Runs a line whose words are separated by single spaces. */
  public static Invocation of(String line) {
    var out = new ByteArrayOutputStream();
    var err = new ByteArrayOutputStream();
    var console =
        new Console(
            InputStream.nullInputStream(),
            new PrintStream(out, true, UTF_8),
            new PrintStream(err, true, UTF_8),
            false);
    int exit = new Cli(console).run(line.split(" "));
    return new Invocation(exit, out.toString(UTF_8), err.toString(UTF_8));
  }

  /** Prepares to run a line in a process of its own, which a test can kill. */
  public static ProcessBuilder inChildJvm(String line, String heap) {
    List<String> command = new ArrayList<>(ChildJvm.java(Main.class.getName(), heap));
    command.addAll(List.of(line.split(" ")));
    return new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
  }

  /** Checks that the command succeeded, and returns its output. */
  public String success() {
    assertThat(exit).as(out + err).isZero();
    return out;
  }

  /** Checks that the command failed, and returns everything that it printed. */
  public String failure() {
    assertThat(exit).as(out + err).isNotZero();
    return out + err;
  }

  void assertFails(int expectedExit, String message) {
    assertThat(err).contains(message).doesNotContain("Exception", "java.");
    assertThat(exit).as(err).isEqualTo(expectedExit);
    assertThat(out).isEmpty();
  }
}
