package dev.trimaran.learn.grader;

/** The rules that apply to the learner's code in every week. */
final class CodeRules {

  private static final String SOURCE = "docs/learn/README.md, \"Rules for your code\".";

  static final Rule SHAPE =
      new Rule(
          "Shape",
          "The class must keep the skeleton's name, interface and constructor.",
          "Have you changed the class declaration or the constructor of the skeleton?",
          "Run `trimaran learn init` in a new directory, and compare your class with the skeleton.",
          SOURCE);

  static final Rule NO_EXCEPTION =
      new Rule(
          "No Exception",
          "Your code must not throw an unexpected exception, because that would crash a real node.",
          "Which values can reach that line, and which values did you expect?",
          "Read the Javadoc of the call that failed, then the last lines of the trace.",
          SOURCE);

  static final Rule ENDS =
      new Rule(
          "Every Call Ends",
          "Every method must return. No message or timer is delivered while it runs.",
          "What must change for that loop to end, and which code could change it?",
          "Don't wait for a message or a timer. Return instead, and a later call will deliver it.",
          SOURCE);

  static final Rule MEMORY =
      new Rule(
          "Bounded Memory",
          "An exercise must not use more than a few megabytes of memory.",
          "Which of your collections grows without ever shrinking?",
          "Look for a loop that adds elements, and for arrays whose size comes from a message.",
          SOURCE);

  static final Rule DETERMINISM =
      new Rule(
          "Determinism",
          "The same seed must produce the same run, so that a failure can be replayed.",
          "What does your class use besides its own fields and its arguments?",
          "A static field is shared by all nodes. Set.of and Map.of iterate in a different order in"
              + " each run.",
          SOURCE);

  private CodeRules() {}
}
