package dev.trimaran.learn.grader;

/** The rules that apply to the learner's code in every week. */
final class CodeRules {

  private static final String SOURCE = "docs/learn/README.md, \"Rules for your code\".";

  static final Rule SHAPE =
      new Rule(
          "Shape",
          "Your class must keep the name, interface and constructor of the generated skeleton.",
          "Have you changed the class declaration or the constructor of the skeleton?",
          "Run `trimaran learn init` in a new directory, and compare your class with the skeleton"
              + " that it generates.",
          SOURCE);

  static final Rule NO_EXCEPTION =
      new Rule(
          "No Exception",
          "Your code must not throw an unexpected exception, because that would crash a real node.",
          "Which values can reach the line that threw the exception, and which values did you"
              + " expect?",
          "Read the Javadoc of the call that failed, then the last lines of the trace.",
          SOURCE);

  static final Rule ENDS =
      new Rule(
          "Every Call Ends",
          "Every method must return, because no message or timer is delivered while a method is"
              + " running.",
          "If your code is stuck in a loop, what must change for the loop to end? Which code could"
              + " make that change?",
          "Don't wait for a message or a timer. Return from the method instead. The message or"
              + " timer will arrive in a later call.",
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
          "Does your class depend on anything other than its own fields and the arguments of its"
              + " methods?",
          "Check for static fields, which all simulated nodes share. Also check for loops over"
              + " Set.of() or Map.of(), whose order differs in each run.",
          SOURCE);

  static final Rule SHARED_STATE =
      DETERMINISM.when(
          "The contents of a static field changed. All instances of your class share that field.",
          "The grader runs many instances of your class in one process. What happens when two"
              + " of them change the same object?",
          "Remove the keyword static from the field. A final field cannot be reassigned, but"
              + " the object that it refers to can still change.");

  static final Rule REJECTED_CALL =
      NO_EXCEPTION.when(
          "A method of the course threw an exception when your code called it.",
          "Which arguments did you pass, and where did they come from?",
          "Read the Javadoc of the method that rejected the call. Check its precondition before"
              + " you call it.");

  static final Rule CHANGED_WHILE_ITERATING =
      NO_EXCEPTION.when(
          "A collection changed while your code was iterating over it or using a view of it.",
          "Which statement inside the loop, or in a method that the loop calls, adds or removes elements?",
          "Iterate over a copy, such as List.copyOf(collection), or use removeIf().");

  static final Rule LIVE_VIEW =
      NO_EXCEPTION.when(
          "Your code returned or passed on a live view of a collection, and changed the collection later.",
          "What happens to the result of subList(), keySet() or values() when the collection"
              + " behind it changes?",
          "Return a copy, such as List.copyOf(view), instead of the view or the collection itself.");

  static final Rule UNUSABLE_RESULT =
      NO_EXCEPTION.when(
          "An exception was thrown outside your code. Usually, the grader could not use a value that"
              + " your code returned or passed on.",
          "Can one of your methods return null, an empty result or a value outside the documented range?",
          "Compare the results of the methods that this step tests with the Javadoc of the interface.");

  private CodeRules() {}
}
