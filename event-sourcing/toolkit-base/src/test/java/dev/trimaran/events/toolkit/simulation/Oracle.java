package dev.trimaran.events.toolkit.simulation;

import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/** Compares what the workers have done with a sequential model of the final log. */
final class Oracle {
  private final Simulation world;
  private final Set<String> violations = new LinkedHashSet<>();

  /** The handler's successful calls, in the order of their first occurrence. */
  private final Map<Shop.Event, UUID> keys = new LinkedHashMap<>();

  /** Whether the operator has reset the projection, which also discards its record of the types. */
  boolean hasReset;

  Oracle(Simulation world) {
    this.world = world;
  }

  void require(boolean condition, String violation) {
    if (!condition) {
      violations.add(violation);
    }
  }

  void handled(Shop.Event event, UUID key) {
    UUID earlier = keys.putIfAbsent(event, key);
    require(earlier == null || earlier.equals(key), "the idempotency key has changed");
    require(
        earlier == null || world.mayLoseLease() || world.has(Simulation.Fault.TIMEOUT),
        "a call was repeated without a fault");
  }

  private List<RecordedEvent> stream(String name) {
    return world.log.direct.read(Read.stream(name)).events();
  }

  private static Shop.Event decode(RecordedEvent event) {
    return (Shop.Event) Shop.EVENTS.read(event).getFirst();
  }

  boolean isAlmostDue(String order) {
    return stream("order-" + order).stream()
        .mapToLong(
            event -> Duration.between(world.wall(), event.created()).toMillis() + Shop.PAYMENT_MS)
        .anyMatch(remainingMs -> remainingMs > 0 && remainingMs <= Instance.MAX_AHEAD_MS);
  }

  List<String> check() throws SQLException {
    for (String order : Simulation.ORDERS) {
      List<RecordedEvent> log = stream("order-" + order);
      List<Shop.Event> events = log.stream().map(Oracle::decode).toList();
      List<String> all = numbers(events.stream());
      List<String> waivers = numbers(events.stream().filter(Shop.Waived.class::isInstance));
      compare(
          "the handler", all, numbers(keys.keySet().stream().filter(events::contains)), waivers);
      List<String> omitted = hasReset ? waivers : List.of();
      compare(
          "the read model",
          without(all, omitted),
          without(world.database.rows(order), omitted),
          waivers);
      checkProcess(order, inputs(log), waivers);
    }
    return List.copyOf(violations);
  }

  private void checkProcess(String order, List<String> model, List<String> waivers) {
    List<String> steps =
        stream("process:shop-" + order).stream()
            .map(step ->
                JsonMapper.shared()
                    .readTree(step.event().data())
                    .requiredAt("/entries/0/command/data/input")
                    .asString())
            .toList();
    List<String> inputs = steps.stream().filter(input -> !input.endsWith("rejected")).toList();
    // An event that was passed over, or lost while it was being handled, changes the deadlines.
    boolean losesTail = world.has(Simulation.Fault.LOST_TAIL);
    List<String> lost = losesTail ? without(without(inputs, model), List.of("fine")) : List.of();
    List<String> unknown =
        waivers.isEmpty() && lost.isEmpty()
            ? List.of()
            : Stream.concat(lost.stream(), Stream.of("fine")).toList();
    compare("the process", without(model, unknown), without(inputs, unknown), waivers);

    List<String> sent = inputs.stream().map(Oracle::note).toList();
    List<String> notes =
        stream("notes-" + order).stream()
            .map(event -> ((Shop.Noted) Shop.EVENTS.read(event).getFirst()).input())
            .toList();
    if (losesTail) {
      // A command that is on its way can overtake a lost command, and outlive its own step.
      require(notes.containsAll(sent), "the commands " + notes + " lack some of " + sent);
      require(
          without(notes, List.of("fine")).stream()
              .allMatch(note -> Collections.frequency(notes, note) == 1),
          "a command was executed twice: " + notes);
    } else {
      compare("the list of commands", sent, notes, waivers.stream().map(Oracle::note).toList());
    }
  }

  /** Each input must occur once. Only an input that an older definition passes over may be late. */
  private void compare(
      String worker, List<String> expected, List<String> actual, List<String> late) {
    require(
        without(expected, late).equals(without(actual, late))
            && expected.size() == actual.size()
            && actual.containsAll(expected),
        worker + " has " + actual + " instead of " + expected);
  }

  private static List<String> inputs(List<RecordedEvent> log) {
    List<String> inputs = new ArrayList<>();
    Instant due = Instant.MAX;
    for (RecordedEvent event : log) {
      if (!due.isAfter(event.created())) {
        inputs.add("fine");
      }
      inputs.add("" + decode(event).number());
      due =
          decode(event) instanceof Shop.Billed
              ? event.created().plusMillis(Shop.PAYMENT_MS)
              : Instant.MAX;
    }
    if (due.isBefore(Instant.MAX)) {
      inputs.add("fine");
    }
    return inputs;
  }

  private static String note(String number) {
    return Shop.isRejected(number) ? number + " rejected" : number;
  }

  private static List<String> numbers(Stream<Shop.Event> events) {
    return events.map(event -> "" + event.number()).toList();
  }

  private static List<String> without(List<String> all, List<String> omitted) {
    return all.stream().filter(each -> !omitted.contains(each)).toList();
  }
}
