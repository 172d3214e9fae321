package dev.trimaran.cli.migration;

import dev.trimaran.cli.output.Console;
import dev.trimaran.client.failure.Failures;
import dev.trimaran.operations.importer.model.Cutover;
import dev.trimaran.operations.model.ProgressListener;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The user's signal that the source's writers have stopped, which is a line on standard input. The
 * end of the input is no signal, so that an import in the background keeps following.
 */
final class CutoverPrompt implements Cutover {

  private static final String WITHOUT_INPUT =
      "; to cut over, interrupt this command and run it again without --follow";

  private final Console console;
  private final ProgressListener progress;
  private final CountDownLatch requested = new CountDownLatch(1);
  private final AtomicBoolean isListening = new AtomicBoolean();

  /** A silent prompt accepts the signal, but leaves the instructions to the importer. */
  static Cutover silent(Console console) {
    return new CutoverPrompt(console, ProgressListener.NONE);
  }

  CutoverPrompt(Console console, ProgressListener progress) {
    this.console = console;
    this.progress = progress;
  }

  /** The first call prompts the user. */
  @Override
  public boolean await(Duration timeout) throws InterruptedException {
    if (!isListening.getAndSet(true)) {
      Thread.ofPlatform().daemon().name("cutover").start(this::listen);
    }
    return requested.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
  }

  private void listen() {
    try {
      if (console.terminal()) {
        // A key that was pressed during the copy is not an answer to the prompt.
        console.in().readNBytes(console.in().available());
      }
      progress.note(
          "following changes; to cut over, stop the source's writers and then press Enter");
      for (int next = console.in().read(); next >= 0; next = console.in().read()) {
        if (next == '\n') {
          requested.countDown();
          return;
        }
      }
      progress.note("standard input is closed" + WITHOUT_INPUT);
    } catch (IOException e) {
      progress.note("cannot read standard input: " + Failures.describe(e) + WITHOUT_INPUT);
    }
  }
}
