package dev.trimaran.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cli.output.Console;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.PrintStream;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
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
    while (!condition.getAsBoolean()) {
      assertThat(exit).as(this::err).isNotDone();
      LockSupport.parkNanos(5_000_000);
    }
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
    assertThat(exit.join()).as(() -> out.toString(UTF_8) + err()).isZero();
    return out.toString(UTF_8);
  }

  /** Returns the standard output. */
  public String assertFails(int expectedExit, String... messages) {
    assertThat(exit.join()).as(this::err).isEqualTo(expectedExit);
    assertThat(err()).contains(messages).doesNotContain("Exception");
    return out.toString(UTF_8);
  }

  public String err() {
    return err.toString(UTF_8);
  }
}
