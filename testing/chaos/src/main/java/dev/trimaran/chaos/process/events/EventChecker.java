package dev.trimaran.chaos.process.events;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Checks that the results seen by clients are consistent with the events on the nodes. */
final class EventChecker {

  private EventChecker() {}

  /**
   * Checks that every node stores each acknowledged event exactly once, at the position that was
   * reported to the writer.
   */
  static List<String> checkNodes(List<ReplicaEvents> nodes, Ledger ledger) {
    List<String> violations = new ArrayList<>();
    ReplicaEvents first = nodes.getFirst();
    for (ReplicaEvents node : nodes) {
      violations.addAll(node.violations());
      if (!List.copyOf(node.places().entrySet()).equals(List.copyOf(first.places().entrySet()))) {
        violations.add(node.node() + " holds different events than " + first.node());
      }
      long lost =
          ledger.acknowledged().entrySet().stream()
              .filter(received -> !received.getValue().equals(node.places().get(received.getKey())))
              .count();
      if (lost > 0) {
        violations.add(node.node() + " has lost or moved " + lost + " acknowledged events");
      }
      long unknown = node.places().keySet().stream().filter(id -> !ledger.wasTried(id)).count();
      if (unknown > 0) {
        violations.add(node.node() + " holds " + unknown + " events that no client wrote");
      }
    }
    return violations;
  }

  /**
   * Checks that a subscriber received every matching event exactly once and in order.
   *
   * @param received the event IDs in the order in which they were received
   * @param places the locations of all events, in the order of {@code $all}
   */
  static List<String> checkSubscriber(
      ReadScope scope, List<String> received, Map<String, Ledger.EventLocation> places) {
    List<String> expected =
        places.entrySet().stream()
            .filter(event -> scope.includes(event.getValue().stream()))
            .map(Map.Entry::getKey)
            .toList();
    int firstDifference = Arrays.mismatch(received.toArray(), expected.toArray());
    return firstDifference < 0
        ? List.of()
        : List.of(
            String.format(
                Locale.ROOT,
                "a subscriber of %s received %d events of %d; the first %d are correct",
                scope.name(),
                received.size(),
                expected.size(),
                firstDifference));
  }

  /**
   * Checks that the consumer group has processed every successfully appended event. Each such event
   * must have been delivered to a consumer and eventually acknowledged by a consumer.
   */
  static List<String> checkGroup(ConsumerReplies replies, Ledger ledger) {
    List<String> violations = new ArrayList<>();
    long undelivered = replies.undelivered(ledger.acknowledged().keySet());
    if (undelivered > 0) {
      violations.add("the group's consumers never received " + undelivered + " events");
    }
    long open = replies.unacknowledged(ledger.acknowledged().keySet());
    if (open > 0) {
      violations.add("the group never redelivered " + open + " unacknowledged events");
    }
    return violations;
  }
}
