package dev.trimaran.apichaos.history;

import java.util.List;
import java.util.Set;

/**
 * The input of the checkers.
 *
 * @param operations the operations, with those of each process in the order of their IDs
 * @param changes all changes of the key-value store in order, or none if they could not be read
 */
public record History(List<Operation> operations, List<Change> changes) {

  /** Returns the operations with any of the actions, regardless of their outcome. */
  public List<Operation> all(Action... actions) {
    Set<Action> selected = Set.of(actions);
    return operations.stream().filter(each -> selected.contains(each.action())).toList();
  }

  public List<Operation> successful(Action action) {
    return all(action).stream().filter(Operation::succeeded).toList();
  }
}
