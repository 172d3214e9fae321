package dev.trimaran.learn.grader;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The record of one run, as human-readable lines and, for Raft, as a trace for the viewer. */
public final class Story {

  private static final int ALWAYS_KEPT = 3;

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

  /** Returns a story that records nothing, for the many runs that pass and are never read. */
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
   * Marks the last line as one that changed no state. {@link #shortened} omits such lines first.
   */
  public void markMinor() {
    minor.set(lines.size() - 1);
  }

  /**
   * Returns at most {@code max} lines: the last few lines, preceded by the most recent lines that
   * changed state.
   */
  public List<String> shortened(int max) {
    Deque<String> kept = new ArrayDeque<>();
    for (int i = lines.size() - 1; i >= 0 && kept.size() < max; i--) {
      if (!minor.get(i) || kept.size() < ALWAYS_KEPT || kept.size() + i < max) {
        kept.addFirst(lines.get(i));
      }
    }
    return List.copyOf(kept);
  }

  /** Adds a line in the viewer's trace format, with its virtual time. */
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
   * Returns the lines of a file for {@code trimaran trace open}, or an empty list if the viewer
   * cannot show this run.
   */
  public List<String> trace() {
    return List.copyOf(trace);
  }

  /** Returns the virtual time of the trace's last line. */
  public long micros() {
    return micros;
  }
}
