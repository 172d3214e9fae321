package dev.trimaran.learn.grader;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** What happened in one run, in lines for people, and for the viewer if it can show the run. */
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

  /** One that keeps nothing: most runs pass, and nobody reads them. */
  public static Story silent() {
    return new Story(false);
  }

  public boolean isRecording() {
    return recording;
  }

  /** Adds a line; it is a format with its arguments. */
  public void add(String line, @Nullable Object... arguments) {
    if (recording) {
      lines.add(String.format(Locale.ROOT, line, arguments));
    }
  }

  /** The last line changed nothing, so a short trace leaves it out first. */
  public void markMinor() {
    minor.set(lines.size() - 1);
  }

  /** At most so many lines: the last few, and before them the latest that changed something. */
  public List<String> shortened(int most) {
    Deque<String> kept = new ArrayDeque<>();
    for (int i = lines.size() - 1; i >= 0 && kept.size() < most; i--) {
      if (!minor.get(i) || kept.size() < ALWAYS_KEPT || kept.size() + i < most) {
        kept.addFirst(lines.get(i));
      }
    }
    return List.copyOf(kept);
  }

  /** Adds a line of the viewer's format, which happened at this virtual time. */
  public void trace(String line, long atMicros) {
    trace.add(line);
    micros = atMicros;
  }

  /** Forgets everything: the next case of a table begins. */
  public void clear() {
    lines.clear();
    minor.clear();
    trace.clear();
  }

  public List<String> lines() {
    return List.copyOf(lines);
  }

  /** The lines of a file for {@code trimaran trace open}; none if the viewer has no picture. */
  public List<String> trace() {
    return List.copyOf(trace);
  }

  /** The virtual time of the trace's last line. */
  public long micros() {
    return micros;
  }
}
