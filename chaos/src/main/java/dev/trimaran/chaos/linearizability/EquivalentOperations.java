package dev.trimaran.chaos.linearizability;

import dev.trimaran.chaos.history.Answer;
import dev.trimaran.chaos.history.Command;
import dev.trimaran.chaos.history.Operation;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds equivalent operations among the open operations (those whose outcome is unknown). All
 * deletes are equivalent to each other. Two puts are equivalent if neither value was ever observed.
 * A value is observed if a get returns it or a compare-and-set expects it.
 *
 * <p>If two operations are equivalent, the earlier one can take effect at any point at which the
 * later one could. The search therefore needs to try equivalent operations only in order of
 * invocation.
 */
final class EquivalentOperations {

  private EquivalentOperations() {}

  /**
   * Returns an array that holds, for each operation in {@code open}, the index of the previous
   * equivalent operation, or -1 if there is none. The list must be in order of invocation.
   */
  static int[] earlier(List<Operation> all, List<Operation> open) {
    Set<String> seen = observed(all);
    int[] earlier = new int[open.size()];
    Arrays.fill(earlier, -1);
    int lastPut = -1;
    int lastDelete = -1;
    for (int i = 0; i < earlier.length; i++) {
      Command command = open.get(i).command();
      if (command instanceof Command.Put put && !seen.contains(put.value())) {
        earlier[i] = lastPut;
        lastPut = i;
      } else if (command instanceof Command.Delete) {
        earlier[i] = lastDelete;
        lastDelete = i;
      }
    }
    return earlier;
  }

  private static Set<String> observed(List<Operation> all) {
    Set<String> values = new HashSet<>();
    for (Operation operation : all) {
      Answer answer = operation.answer();
      String found = answer == null ? null : answer.value();
      if (found != null) {
        values.add(found);
      }
      if (operation.command() instanceof Command.CompareAndSet cas) {
        values.add(cas.expected());
      }
    }
    return values;
  }
}
