package dev.trimaran.chaos.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * All client operations of one test run.
 *
 * @param operations the operations in order of invocation
 */
public record History(List<Operation> operations) {

  public History {
    operations = operations.stream().sorted(Comparator.comparingLong(Operation::invoked)).toList();
  }

  /**
   * Splits the history into one history per key. The keys are in the order in which they first
   * appear.
   */
  public Map<String, History> byKey() {
    Map<String, List<Operation>> keys = new LinkedHashMap<>();
    for (Operation operation : operations) {
      keys.computeIfAbsent(operation.command().key(), key -> new ArrayList<>()).add(operation);
    }
    Map<String, History> histories = new LinkedHashMap<>();
    keys.forEach((key, list) -> histories.put(key, new History(list)));
    return histories;
  }

  /** Returns the number of operations with the given outcome. */
  public long count(Outcome outcome) {
    return operations.stream().filter(operation -> operation.outcome() == outcome).count();
  }
}
