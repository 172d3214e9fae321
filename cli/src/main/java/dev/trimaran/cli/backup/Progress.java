package dev.trimaran.cli.backup;

import dev.trimaran.cli.output.Output;
import dev.trimaran.client.text.ByteSize;
import java.time.Duration;
import java.util.function.Supplier;

/** Shows the progress of a backup in a terminal, on one line that is overwritten. */
final class Progress implements AutoCloseable {

  private static final Duration INTERVAL = Duration.ofMillis(200);

  private final Output printer;
  private String step = "";
  private long shownNanos;

  Progress(Output printer) {
    this.printer = printer;
  }

  void begin(String next) {
    step = next;
    show("...");
  }

  void update(Supplier<String> state) {
    if (System.nanoTime() - shownNanos >= INTERVAL.toNanos()) {
      show(state.get());
    }
  }

  void updateBytes(long done, long total) {
    update(() -> ByteSize.text(done) + " of " + ByteSize.text(total));
  }

  private void show(String state) {
    shownNanos = System.nanoTime();
    printer.updateProgress(step + ": " + state);
  }

  /** Erases the line. */
  @Override
  public void close() {
    printer.updateProgress("");
  }
}
