package dev.trimaran.chaos.linearizability;

import dev.trimaran.chaos.history.Answer;
import dev.trimaran.chaos.history.Command;
import dev.trimaran.chaos.history.Operation;
import java.util.List;

/** Builds a readable explanation of why a history is not linearizable. */
final class Explanation {

  private static final int MAX_LISTED_OPERATIONS = 8;

  private Explanation() {}

  static String of(String key, List<Operation> partial, Object state, List<Operation> stuck) {
    StringBuilder text = new StringBuilder();
    text.append("key ").append(key).append(" is not linearizable. The longest order found");
    if (partial.isEmpty()) {
      text.append(" is empty");
    } else {
      text.append(partial.size() > MAX_LISTED_OPERATIONS ? " ends with" : " is");
    }
    for (Operation operation :
        partial.subList(Math.max(0, partial.size() - MAX_LISTED_OPERATIONS), partial.size())) {
      text.append("\n  ").append(describe(operation));
    }
    text.append("\nwhich results in ").append(state);
    text.append("; none of these operations can come next:");
    for (Operation operation : stuck.subList(0, Math.min(MAX_LISTED_OPERATIONS, stuck.size()))) {
      text.append("\n  ").append(describe(operation));
    }
    return text.toString();
  }

  static String describe(Operation operation) {
    StringBuilder text = new StringBuilder();
    text.append("process ").append(operation.process()).append(": ");
    text.append(describe(operation.command()));
    Answer answer = operation.answer();
    if (answer != null) {
      describe(operation.command(), answer, text);
    } else {
      text.append(", outcome unknown");
    }
    text.append(" [").append(millis(operation.invokedNanos())).append(" ms");
    if (operation.endedNanos() >= 0) {
      text.append(" to ").append(millis(operation.endedNanos())).append(" ms");
    }
    return text.append("]").toString();
  }

  private static String describe(Command command) {
    return switch (command) {
      case Command.Get get -> "get";
      case Command.Put put -> "put " + put.value();
      case Command.CompareAndSet cas -> "put " + cas.value() + " if " + cas.expected();
      case Command.Delete delete -> "delete";
    };
  }

  private static void describe(Command command, Answer answer, StringBuilder text) {
    if (command.isReadOnly()) {
      text.append(" found ").append(answer.succeeded() ? answer.value() : "nothing");
    } else {
      text.append(answer.succeeded() ? " done" : " not done");
    }
    number(text, "revision", answer.revision());
    number(text, "mod revision", answer.modRevision());
    number(text, "version", answer.version());
  }

  private static void number(StringBuilder text, String name, long value) {
    if (value != Answer.NOT_GIVEN) {
      text.append(", ").append(name).append(' ').append(value);
    }
  }

  private static String millis(long nanos) {
    return nanos / 1_000_000 + "." + String.valueOf(1000 + nanos / 1000 % 1000).substring(1);
  }
}
