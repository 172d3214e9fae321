package dev.trimaran.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cli.output.Console;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;

/** The result of running the command in this process, with empty standard input. */
public record Invocation(int exit, String out, String err) {

  /** Runs a line whose words are separated by single spaces. */
  public static Invocation of(String line) {
    return of(line, InputStream.nullInputStream());
  }

  /** Like {@link #of(String)}, but with the given standard input. */
  public static Invocation of(String line, InputStream in) {
    var out = new ByteArrayOutputStream();
    var err = new ByteArrayOutputStream();
    var console =
        new Console(
            in, new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8), false);
    int exit = new Cli(console).run(line.split(" "));
    return new Invocation(exit, out.toString(UTF_8), err.toString(UTF_8));
  }

  void assertFails(int expectedExit, String message) {
    assertThat(err).contains(message).doesNotContain("Exception", "java.");
    assertThat(exit).as(err).isEqualTo(expectedExit);
    assertThat(out).isEmpty();
  }
}
