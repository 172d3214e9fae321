package dev.trimaran.learn.grader;

/** The rules that hold for the learner's code in every week. */
final class CodeRules {

  private static final String SOURCE = "docs/learn/README.md, \"Rules for your code\".";

  static final Rule SHAPE =
      new Rule(
          "Shape",
          "The class keeps the skeleton's name, interface and constructor.",
          "What did the first lines of the skeleton say?",
          "A new directory from `trimaran learn init` has the skeleton to compare with.",
          SOURCE);

  static final Rule NO_EXCEPTION =
      new Rule(
          "No Exception",
          "A real node would stop here.",
          "Which values can arrive at that line, and which did you expect?",
          "Read the Javadoc of the call that failed, then the last lines of the trace.",
          SOURCE);

  static final Rule ENDS =
      new Rule(
          "Every Call Ends",
          "A method does its work and returns. Nothing happens while it runs.",
          "What must change for that loop to end, and who would change it?",
          "Don't wait for a message or a timer: return, and the next call brings it.",
          SOURCE);

  static final Rule MEMORY =
      new Rule(
          "Bounded Memory",
          "An exercise needs a few megabytes at most.",
          "Which of your collections only ever grows?",
          "Look for a loop that adds, and for arrays whose size comes from a message.",
          SOURCE);

  static final Rule DETERMINISM =
      new Rule(
          "Determinism",
          "The same seed gives the same run, so that a failure can be replayed.",
          "What does your class use besides its own fields and its arguments?",
          "All nodes share a static field. Set.of and Map.of have a new order in each run.",
          SOURCE);

  private CodeRules() {}
}
