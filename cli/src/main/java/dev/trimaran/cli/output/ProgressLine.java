package dev.trimaran.cli.output;

import dev.trimaran.operations.model.ProgressListener;
import dev.trimaran.operations.text.ByteSize;
import java.time.Duration;
import java.util.Locale;

/** Shows progress on one line of a terminal, which is redrawn in place. Closing erases the line. */
public final class ProgressLine implements ProgressListener, AutoCloseable {

  private static final long INTERVAL_NANOS = Duration.ofMillis(200).toNanos();
  private static final int BAR_LENGTH = 30;

  private final Output output;
  private String shown = "";
  private long shownNanos;

  /** The phase that is being counted. Its throughput is measured from its first count. */
  private String currentPhase = "";

  private long startNanos;
  private long startCount;

  public ProgressLine(Output output) {
    this.output = output;
  }

  @Override
  public synchronized void status(String text) {
    if (!text.equals(shown)) {
      shown = text;
      output.updateProgress(text);
    }
  }

  /** Draws the first count of a phase at once, and later counts at a limited rate. */
  @Override
  public synchronized void count(String phase, long done, long total, Unit unit) {
    long now = System.nanoTime();
    if (!phase.equals(currentPhase) || done < startCount) {
      currentPhase = phase;
      startNanos = now;
      startCount = done;
    } else if (now - shownNanos < INTERVAL_NANOS) {
      return;
    }
    shownNanos = now;
    if (total == UNKNOWN) {
      String suffix = unit == Unit.BYTES ? "" : " " + unit.name().toLowerCase(Locale.ROOT);
      status(phase + ": " + amount(done, unit) + suffix);
      return;
    }
    long end = Math.max(done, total);
    double perSecond = (done - startCount) / Math.max(1e-3, (now - startNanos) / 1e9);
    status(
        "%s %s  %s of %s  %s/s  %s s left"
            .formatted(
                phase,
                bar(end == 0 ? 1 : (double) done / end),
                amount(done, unit),
                amount(end, unit),
                amount(Math.round(perSecond), unit),
                perSecond > 0 ? (long) ((end - done) / perSecond) : 0));
  }

  /** Returns a bar and a percentage for a fraction between 0 and 1. */
  private static String bar(double fraction) {
    int full = Math.clamp(Math.round(fraction * BAR_LENGTH), 0, BAR_LENGTH);
    return String.format(
        Locale.ROOT,
        "[%s%s] %3.0f %%",
        "#".repeat(full),
        "-".repeat(BAR_LENGTH - full),
        fraction * 100);
  }

  private static String amount(long count, Unit unit) {
    return unit == Unit.BYTES ? ByteSize.text(count) : String.format(Locale.ROOT, "%,d", count);
  }

  /** Prints a permanent line, but only for text output in a terminal. */
  @Override
  public synchronized void step(String text) {
    status("");
    output.progress(text);
  }

  /** Prints a permanent line to standard error, in any output format. */
  @Override
  public synchronized void note(String text) {
    status("");
    output.note(text);
  }

  @Override
  public synchronized void info(String text) {
    status("");
    output.info(text);
  }

  @Override
  public void close() {
    status("");
  }
}
