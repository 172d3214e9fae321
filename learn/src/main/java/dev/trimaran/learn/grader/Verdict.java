package dev.trimaran.learn.grader;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/** The outcome of a step. */
public sealed interface Verdict {

  /**
   * The step passed.
   *
   * @param note a measurement that the step made, or an empty string
   */
  record Passed(String note) implements Verdict {}

  /**
   * The step failed because a rule was violated.
   *
   * @param story the trace of the run, which ends with the event that violated the rule
   * @param seed the failing seed, for a step of the kind {@link Gate#SEEDS}
   */
  record Failed(Rule rule, String detail, Story story, OptionalLong seed) implements Verdict {

    /**
     * The maximum number of trace lines that {@link #explain} shows unless the whole trace is
     * requested.
     */
    public static final int MAX_SHORT_TRACE_LINES = 15;

    /** Returns this failure with another rule, and with {@code remark} appended to its detail. */
    public Failed with(Rule other, String remark) {
      return new Failed(other, detail + remark, story, seed);
    }

    /** Returns the lines that describe the rule, the violation and the trace. */
    public List<String> explain(boolean wholeTrace) {
      List<String> text = new ArrayList<>();
      text.add(rule.name() + ": " + rule.statement());
      if (!rule.mistake().isEmpty()) {
        text.add("Mistake: " + rule.mistake());
      }
      seed.ifPresentOrElse(
          number -> text.add("Seed " + number + ": " + detail),
          () -> text.add("Observed: " + detail));
      int all = story.lines().size();
      List<String> lines = story.shortened(wholeTrace ? all : MAX_SHORT_TRACE_LINES);
      if (!lines.isEmpty()) {
        text.add("");
        text.add(
            lines.size() == all ? "Trace:" : "Trace, " + lines.size() + " of " + all + " lines:");
      }
      for (int i = 0; i < lines.size(); i++) {
        text.add((i == lines.size() - 1 ? "> " : "  ") + lines.get(i));
      }
      return text;
    }
  }
}
