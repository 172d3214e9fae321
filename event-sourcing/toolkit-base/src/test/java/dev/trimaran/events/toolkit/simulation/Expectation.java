package dev.trimaran.events.toolkit.simulation;

import dev.trimaran.events.toolkit.log.RecordedEvent;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The inputs of one key. Each must be delivered once and in order, unless it is exempt. */
final class Expectation {
  final List<String> inputs = new ArrayList<>();
  final Set<String> optional = new HashSet<>();
  final Set<String> late = new HashSet<>();

  /** Expects the events of an order, with the exemptions that apply to all kinds of worker. */
  Expectation(Simulation world, Shop.Kind kind, String order) {
    for (RecordedEvent recorded : world.log.written("order-" + order)) {
      var event = (Shop.Event) Release.decode(recorded);
      String input = "" + event.number();
      inputs.add(input);
      if (event instanceof Shop.Waived) {
        late.add(input); // The first release passes over this type (rule 6).
        // A projection reports that it needs a rebuild instead.
        if (kind != Shop.Kind.PROJECTION && world.operator.hasDiscardedTypes(kind)) {
          optional.add(input);
        }
      }
      if (event instanceof Shop.Signed && world.erasures.isForgotten(order)) {
        optional.add(input); // Workers skip an erased event.
      }
      if (world.operator.maySkipEvent(kind, recorded)) {
        optional.add(input);
        // A skip can be undone with the checkpoint, and a former holder can finish its call.
        if (world.mayLoseLease() || world.has(Fault.TIMEOUT)) {
          late.add(input);
        }
      }
    }
  }

  boolean isMetBy(List<String> actual) {
    List<String> expected =
        inputs.stream()
            .filter(input -> actual.contains(input) || !optional.contains(input))
            .toList();
    return expected.size() == actual.size()
        && actual.containsAll(expected)
        && inOrder(expected).equals(inOrder(actual));
  }

  private List<String> inOrder(List<String> all) {
    return all.stream().filter(input -> !late.contains(input)).toList();
  }

  @Override
  public String toString() {
    return inputs + " (optional: " + optional + ", in any order: " + late + ")";
  }
}
