package dev.trimaran.cli.migration.job;

import dev.trimaran.cli.output.Console;
import dev.trimaran.client.failure.Failures;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The user's signal that the source's writers have stopped, which is a line on standard input. The
 * end of the input is no signal, so that an import in the background keeps following. Without
 * {@code --follow}, the cutover counts as requested from the start.
 */
public final class Cutover {

  private static final String WITHOUT_INPUT =
      "; to cut over, interrupt this command and run it again without --follow";

  private final Console console;
  private final ImportProgress progress;
  private final CountDownLatch requested;
  private final AtomicBoolean isListening = new AtomicBoolean();

  Cutover(boolean follows, Console console, ImportProgress progress) {
    this.console = console;
    this.progress = progress;
    requested = new CountDownLatch(follows ? 1 : 0);
  }

  /**
   * Returns whether the user has asked to cut over. The first call prompts the user, so call this
   * method only after the initial copy. Once the result is true, the importer copies the changes
   * that the source has at that moment, and then compares both sides.
   */
  public boolean isRequested() {
    if (requested.getCount() > 0 && !isListening.getAndSet(true)) {
      Thread.ofPlatform().daemon().name("cutover").start(this::listen);
    }
    return requested.getCount() == 0;
  }

  /** Like {@link #isRequested}, but waits for the request up to the timeout. */
  public boolean await(Duration timeout) throws InterruptedException {
    return isRequested() || requested.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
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
