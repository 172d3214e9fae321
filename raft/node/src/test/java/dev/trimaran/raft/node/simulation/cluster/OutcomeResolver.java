package dev.trimaran.raft.node.simulation.cluster;

import dev.trimaran.chaos.history.Answer;
import dev.trimaran.chaos.history.History;
import dev.trimaran.chaos.history.Operation;
import dev.trimaran.chaos.history.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Resolves operations with unknown outcomes by observing the state machines. A write that was
 * applied gets its actual result, and a write that was never applied counts as having no effect.
 * This makes the linearizability check stricter and much cheaper, because each unknown outcome
 * doubles the search space.
 */
final class OutcomeResolver {

  private final Map<Long, Long> commandOf = new HashMap<>();
  private final Map<Long, Answer> applied = new HashMap<>();

  /** Operation {@code id} proposes command {@code number}. */
  void proposed(long id, long number) {
    commandOf.put(id, number);
  }

  /** A machine applied a command. */
  void applied(long number, Answer answer) {
    applied.putIfAbsent(number, answer);
  }

  /** Returns the history with its unknown outcomes resolved. */
  History settle(History history) {
    List<Operation> settled = new ArrayList<>();
    long end = history.operations().size() * 2L + 1;
    for (Operation one : history.operations()) {
      if (one.outcome() != Outcome.INFO) {
        settled.add(one);
        continue;
      }
      Long number = commandOf.get(one.id());
      Answer answer = number == null ? null : applied.get(number);
      if (answer != null) {
        settled.add(
            new Operation(
                one.id(),
                one.process(),
                one.command(),
                one.invoked(),
                end++,
                one.invokedNanos(),
                -1,
                Outcome.OK,
                answer));
      }
    }
    return new History(settled);
  }
}
