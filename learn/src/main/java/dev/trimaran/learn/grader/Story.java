package dev.trimaran.learn.grader;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The record of one test run. It consists of human-readable lines that describe the events. For
 * Raft runs, it also holds a machine-readable trace for {@code trimaran trace open}.
 */
public final class Story {

  private static final int ALWAYS_KEPT_LINES = 3;

  private final boolean recording;
  private final BitSet minor = new BitSet();
  private final List<String> lines = new ArrayList<>();
  private final List<String> trace = new ArrayList<>();
  private long micros;

  private Story(boolean recording) {
    this.recording = recording;
  }

  public static Story recording() {
    return new Story(true);
  }

  /**
   * Returns a story that discards everything. It is used for random runs, which are recorded only
   * when they are replayed after a failure.
   */
  public static Story silent() {
    return new Story(false);
  }

  public boolean isRecording() {
    return recording;
  }

  /** Adds a line, given as a format string with its arguments. */
  public void add(String line, @Nullable Object... arguments) {
    if (recording) {
      lines.add(String.format(Locale.ROOT, line, arguments));
    }
  }

  /**
   * Marks the last line as minor, meaning that its event changed no state. {@link #shortened} omits
   * minor lines first.
   */
  public void markMinor() {
    minor.set(lines.size() - 1);
  }

  /**
   * Returns at most {@code max} lines from the end of the story. The last three lines are always
   * included. Earlier lines that are marked as minor are skipped to make room for more important
   * lines.
   */
  public List<String> shortened(int max) {
    Deque<String> kept = new ArrayDeque<>();
    for (int i = lines.size() - 1; i >= 0 && kept.size() < max; i--) {
      if (!minor.get(i) || kept.size() < ALWAYS_KEPT_LINES || kept.size() + i < max) {
        kept.addFirst(lines.get(i));
      }
    }
    return List.copyOf(kept);
  }

  /**
   * Adds a line to the machine-readable trace. {@code atMicros} is the simulated time of the line.
   */
  public void trace(String line, long atMicros) {
    trace.add(line);
    micros = atMicros;
  }

  /** Discards all lines. A step with several test cases calls this method before each case. */
  public void clear() {
    lines.clear();
    minor.clear();
    trace.clear();
  }

  public List<String> lines() {
    return List.copyOf(lines);
  }

  /**
   * Returns the machine-readable trace, in the file format of {@code trimaran trace open}. The list
   * is empty if no such trace was recorded.
   */
  public List<String> trace() {
    return List.copyOf(trace);
  }

  /** Returns the simulated time of the last line of the machine-readable trace, in microseconds. */
  public long micros() {
    return micros;
  }
}
