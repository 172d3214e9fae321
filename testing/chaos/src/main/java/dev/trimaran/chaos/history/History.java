package dev.trimaran.chaos.history;

import java.util.Comparator;
import java.util.List;

/**
 * All client operations of one test run.
 *
 * @param operations the operations in order of invocation
 */
public record History(List<Operation> operations) {

  public History {
    operations = operations.stream().sorted(Comparator.comparingLong(Operation::invoked)).toList();
  }

  /** Returns the number of operations with the given outcome. */
  public long count(Outcome outcome) {
    return operations.stream().filter(operation -> operation.outcome() == outcome).count();
  }
}
