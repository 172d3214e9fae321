package dev.trimaran.cli.migration.job;

import dev.trimaran.cli.output.Output;
import dev.trimaran.cli.output.ProgressBar;
import dev.trimaran.events.toolkit.projection.Progress;
import java.time.Duration;

/**
 * Shows the progress of an import on one line of a terminal. The line is redrawn at a limited rate,
 * so the methods may be called for every batch. This class is thread-safe.
 */
public final class ImportProgress {

  private static final Duration INTERVAL = Duration.ofMillis(200);

  private final Output output;
  private String step = "";
  private long startNanos;
  private long startCount;
  private long shownNanos = System.nanoTime() - INTERVAL.toNanos();

  ImportProgress(Output output) {
    this.output = output;
  }

  /**
   * Draws the bar of a step, such as "copying". The throughput is measured from the first call for
   * that step. The total may be an estimate.
   */
  public synchronized void update(String currentStep, long done, long total) {
    if (!currentStep.equals(step) || done < startCount) {
      step = currentStep;
      startNanos = System.nanoTime();
      startCount = done;
    }
    double perSecond = (done - startCount) / Math.max(1e-3, (System.nanoTime() - startNanos) / 1e9);
    long end = Math.max(done, total);
    Duration left = Duration.ofSeconds(perSecond > 0 ? (long) ((end - done) / perSecond) : 0);
    if (isDue()) {
      output.updateProgress(
          step + " " + ProgressBar.line(new Progress(done, end, perSecond, left)));
    }
  }

  /** Shows a line without a bar, for a step that has no total. */
  public synchronized void status(String line) {
    if (isDue()) {
      output.updateProgress(line);
    }
  }

  private boolean isDue() {
    boolean isDue = System.nanoTime() - shownNanos >= INTERVAL.toNanos();
    shownNanos = isDue ? System.nanoTime() : shownNanos;
    return isDue;
  }

  /** Prints a permanent line to standard error, in any output format. */
  public synchronized void note(String line) {
    clear();
    output.note(line);
  }

  /** Erases the progress line. */
  public synchronized void clear() {
    output.updateProgress("");
  }
}
