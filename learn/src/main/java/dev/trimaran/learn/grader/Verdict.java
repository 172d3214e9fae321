package dev.trimaran.learn.grader;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/** How a step ended. */
public sealed interface Verdict {

  /**
   * All is well.
   *
   * @param note something that the step has measured, or empty
   */
  record Passed(String note) implements Verdict {}

  /**
   * A rule is broken; the story ends with the first bad step.
   *
   * @param seed present for a step of the gate {@link Gate#SEEDS}
   */
  record Failed(Rule rule, String detail, Story story, OptionalLong seed) implements Verdict {

    /** The most lines of a story that {@link #explain} shows unless it is asked for all. */
    public static final int SHORT_TRACE = 15;

    /** The rule, what broke it, and the trace. */
    public List<String> explain(boolean wholeTrace) {
      List<String> text = new ArrayList<>();
      text.add(rule.name() + ": " + rule.statement());
      seed.ifPresentOrElse(
          number -> text.add("Seed " + number + ": " + detail), () -> text.add("Here: " + detail));
      List<String> lines = story.lines();
      int first = wholeTrace ? 0 : Math.max(0, lines.size() - SHORT_TRACE);
      if (!lines.isEmpty()) {
        text.add("");
        text.add(first == 0 ? "Trace:" : "Trace, without its first " + first + " lines:");
      }
      for (int i = first; i < lines.size(); i++) {
        text.add((i == lines.size() - 1 ? "> " : "  ") + lines.get(i));
      }
      return text;
    }
  }
}
