package dev.trimaran.learn.grader;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;

/**
 * Captures what the learner's code prints, and adds it to the trace of the current run ({@link
 * Story}). The number and length of the lines are limited.
 */
final class OutputCapture extends OutputStream {

  private static final int MAX_LINES = 2000;
  private static final int MAX_LINE_BYTES = 200;

  private final Attempt attempt;
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();
  private int lines;

  OutputCapture(Attempt attempt) {
    this.attempt = attempt;
  }

  @Override
  public void write(int b) {
    if (lines == MAX_LINES || !attempt.isRecording()) {
      return;
    }
    if (b == '\n') {
      lines++;
      attempt.story().add("          your code printed: %s", line.toString(UTF_8).strip());
      line.reset();
    } else if (line.size() < MAX_LINE_BYTES) {
      line.write(b);
    }
  }

  @Override
  public void write(byte[] bytes, int offset, int length) {
    if (lines == MAX_LINES || !attempt.isRecording() || isLogMessage()) {
      return;
    }
    for (int i = 0; i < length; i++) {
      write(bytes[offset + i]);
    }
  }

  /** The production nodes in a simulation log through SLF4J, which is not the learner's output. */
  private static boolean isLogMessage() {
    return StackWalker.getInstance()
        .walk(frames ->
            frames
                .map(StackWalker.StackFrame::getClassName)
                .anyMatch(
                    name -> name.startsWith("org.slf4j.") || name.startsWith("ch.qos.logback.")));
  }
}
