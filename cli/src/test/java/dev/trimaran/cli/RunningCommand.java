package dev.trimaran.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cli.output.Console;
import dev.trimaran.testsupport.Await;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.PrintStream;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** A command that runs on another thread, with a standard input that stays open. */
public final class RunningCommand {

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();
  private final PipedOutputStream keyboard = new PipedOutputStream();
  private final CompletableFuture<Integer> exit = new CompletableFuture<>();

  public RunningCommand(String line) throws IOException {
    var console =
        new Console(
            new PipedInputStream(keyboard),
            new PrintStream(out, true, UTF_8),
            new PrintStream(err, true, UTF_8),
            false);
    exit.completeAsync(
        () -> new Cli(console).run(line.split(" ")),
        task -> Thread.ofPlatform().daemon().start(task));
  }

  /** Waits for a condition, and fails if the command exits first. */
  public RunningCommand await(BooleanSupplier condition) {
    Await.until(
        "the command makes progress",
        () -> {
          boolean hasExited = exit.isDone();
          boolean holds = condition.getAsBoolean();
          assertThat(holds || !hasExited).as(() -> "the command has exited: " + err()).isTrue();
          return holds;
        });
    return this;
  }

  public RunningCommand awaitNote(String text) {
    return await(() -> err().contains(text));
  }

  public RunningCommand cutOver() throws IOException {
    keyboard.write('\n');
    keyboard.flush();
    return this;
  }

  /** Returns the standard output. */
  public String assertSucceeds() {
    return result().success();
  }

  /** Returns the standard output. */
  public String assertFails(int expectedExit, String... messages) {
    assertThat(result().exit()).as(this::err).isEqualTo(expectedExit);
    assertThat(err()).contains(messages).doesNotContain("Exception");
    return out.toString(UTF_8).replace(System.lineSeparator(), "\n");
  }

  /** Waits until the command exits. */
  public Invocation result() {
    int code = exit.orTimeout(Await.TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
    return new Invocation(code, out.toString(UTF_8), err());
  }

  /** Returns the standard output so far. */
  String out() {
    return out.toString(UTF_8);
  }

  public String err() {
    return err.toString(UTF_8).replace(System.lineSeparator(), "\n");
  }
}
