package dev.trimaran.cli.output;

import dev.trimaran.events.toolkit.projection.Progress;
import java.time.Duration;
import java.util.Locale;

/** A progress bar that is redrawn in place on a terminal. */
public final class ProgressBar {

  private static final int BAR_LENGTH = 30;

  private final Output output;
  private long firstPosition = -1;

  public ProgressBar(Output output) {
    this.output = output;
  }

  /**
   * Redraws the progress bar. The throughput is calculated from the events processed since the
   * first call.
   */
  public void show(long position, long head, Duration elapsed) {
    if (firstPosition < 0 && position >= 0) {
      firstPosition = position;
    }
    double rate = (position - firstPosition) / Math.max(1e-3, elapsed.toNanos() / 1e9);
    long remainingMillis = rate > 0 ? (long) ((head - position) / rate * 1000) : 0;
    show(new Progress(Math.max(0, position), head, rate, Duration.ofMillis(remainingMillis)));
  }

  public void show(Progress progress) {
    output.updateProgress(line(progress));
  }

  public static String line(Progress progress) {
    double fraction = progress.head() == 0 ? 1 : (double) progress.position() / progress.head();
    int full = (int) Math.clamp(Math.round(fraction * BAR_LENGTH), 0, BAR_LENGTH);
    return String.format(
        Locale.ROOT,
        "[%s%s] %3.0f %%  %,d of %,d  %,.0f/s  %d s left",
        "#".repeat(full),
        "-".repeat(BAR_LENGTH - full),
        fraction * 100,
        progress.position(),
        progress.head(),
        progress.perSecond(),
        progress.left().toSeconds());
  }

  public void clear() {
    output.updateProgress("");
  }
}
