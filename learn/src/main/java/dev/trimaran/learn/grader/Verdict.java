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
      int all = story.lines().size();
      List<String> lines = story.shortened(wholeTrace ? all : SHORT_TRACE);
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
