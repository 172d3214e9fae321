package dev.trimaran.chaos.linearizability;

import dev.trimaran.chaos.history.Answer;
import dev.trimaran.chaos.history.Command;
import dev.trimaran.chaos.history.Operation;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds open operations that are indistinguishable from each other: deletes, and puts whose values
 * were neither read by a get nor expected by a compare-and-set. If a valid order uses a later such
 * operation without or before an earlier one, swapping the two gives another valid order, because
 * the earlier operation can take effect wherever the later one can.
 */
final class EquivalentOperations {

  private EquivalentOperations() {}

  /**
   * Returns, for each operation in {@code open}, the index of the previous equivalent operation, or
   * -1. The list must be in order of invocation.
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
