package dev.trimaran.learn.grader;

import dev.trimaran.raft.node.trace.TraceLine;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The record of one test run. It consists of human-readable lines that describe the events. For
 * Raft runs, it also holds a machine-readable trace for {@code trimaran trace open}.
 */
public final class Story {

  /** The name of the Raft group in the machine-readable trace. */
  public static final String GROUP = "lab";

  private static final int ALWAYS_KEPT_LINES = 3;

  /** One line of a story. A hidden line has no number until it is revealed. */
  public static final class Line {
    private final String prefix;
    private final String text;
    private final String node;
    private final long micros;

    /** The number of lines of the machine-readable trace that precede this line. */
    private final int tracePosition;

    private boolean minor;
    private boolean hidden;

    private Line(String prefix, String text, String node, long micros, int tracePosition) {
      this.prefix = prefix;
      this.text = text;
      this.node = node;
      this.micros = micros;
      this.tracePosition = tracePosition;
    }

    /** Omits this line from the story, unless a later event turns out to depend on it. */
    public void hide() {
      hidden = true;
    }

    /** Shows this line, even if it was hidden or marked as minor. */
    public void reveal() {
      hidden = false;
      minor = false;
    }

    @Override
    public String toString() {
      return prefix + text;
    }
  }

  private final boolean recording;
  private final List<Line> lines = new ArrayList<>();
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
      lines.add(
          new Line("", String.format(Locale.ROOT, line, arguments), "n1", micros, trace.size()));
    }
  }

  /** Adds a line that describes an event on a simulated node, and starts with the event's time. */
  public Line addEvent(int millis, int node, String text) {
    String prefix = recording ? String.format(Locale.ROOT, "%5d ms  ", millis) : "";
    var line = new Line(prefix, text, "n" + node, millis * 1000L, trace.size());
    if (recording) {
      lines.add(line);
      micros = line.micros;
    }
    return line;
  }

  /**
   * Marks the last line as minor, meaning that its event changed no state. {@link #shortened} omits
   * minor lines first.
   */
  public void markMinor() {
    if (recording) {
      lines.getLast().minor = true;
    }
  }

  private List<Line> visible() {
    return lines.stream().filter(line -> !line.hidden).toList();
  }

  /** Returns the number of a line, starting at 1, or 0 if the story does not show the line. */
  public int numberOf(Line line) {
    return visible().indexOf(line) + 1;
  }

  /**
   * Returns at most {@code max} lines from the end of the story. The last three lines are always
   * included. Earlier lines that are marked as minor are skipped to make room for more important
   * lines.
   */
  public List<String> shortened(int max) {
    List<Line> visible = visible();
    Deque<String> kept = new ArrayDeque<>();
    for (int i = visible.size() - 1; i >= 0 && kept.size() < max; i--) {
      if (!visible.get(i).minor || kept.size() < ALWAYS_KEPT_LINES || kept.size() + i < max) {
        kept.addFirst(visible.get(i).toString());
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

  /** Returns the number of lines that {@link #trace(String, long)} has added. */
  public int traceSize() {
    return trace.size();
  }

  /** Replaces the line that {@link #trace(String, long)} added at this position, starting at 0. */
  public void replaceTrace(int position, String line) {
    trace.set(position, line);
  }

  /** Discards all lines. A step with several test cases calls this method before each case. */
  public void clear() {
    lines.clear();
    trace.clear();
    micros = 0;
  }

  public List<String> lines() {
    return visible().stream().map(Line::toString).toList();
  }

  /**
   * Returns the machine-readable trace, in the file format of {@code trimaran trace open}. Each
   * human-readable line follows the events that it describes, as a note with its line number. The
   * list is empty if no such trace was recorded.
   */
  public List<String> trace() {
    if (trace.isEmpty()) {
      return List.of();
    }
    List<String> merged = new ArrayList<>();
    int position = 0;
    int number = 0;
    for (Line line : visible()) {
      merged.addAll(trace.subList(position, line.tracePosition));
      position = line.tracePosition;
      merged.add(
          note(line.micros, line.node, "line", line.text.strip())
              .with("line", ++number)
              .toString());
    }
    merged.addAll(trace.subList(position, trace.size()));
    return List.copyOf(merged);
  }

  /** Starts a line of the machine-readable trace that holds text for the viewer. */
  public static TraceLine note(long atMicros, String node, String type, String text) {
    return TraceLine.of(atMicros, node, "note")
        .with("group", GROUP)
        .with("type", type)
        .with("text", text);
  }

  /** Returns the simulated time of the last line of the machine-readable trace, in microseconds. */
  public long micros() {
    return micros;
  }
}
