package dev.trimaran.examples.events;

import dev.trimaran.client.Trimaran;
import dev.trimaran.embedded.EmbeddedMember;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import java.util.List;

/** Stores what happens to a product as events, and computes its stock from those events. */
public final class Warehouse {

  sealed interface Command {}

  record Receive(int count) implements Command {}

  record Order(int count) implements Command {}

  sealed interface Event {}

  record Received(int count) implements Event {}

  record Shipped(int count) implements Event {}

  record Declined(int count) implements Event {}

  private static final Decider<Command, Integer, Event> STOCK =
      Decider.of(0, Warehouse::decide, Warehouse::evolve);

  private Warehouse() {}

  public static void main(String[] args) {
    try (var member = EmbeddedMember.start()) {
      run(member.client());
    }
  }

  private static void run(Trimaran trimaran) {
    try (var store = EventStore.over(trimaran.events(), JsonEvents.of(Event.class))) {
      for (Command command : List.of(new Receive(10), new Order(4), new Order(7))) {
        var handled = store.handle("stock-tea", STOCK, command);
        System.out.println(command + " stored " + handled.events() + ", stock " + handled.state());
      }
    }
  }

  private static List<Event> decide(Command command, int stock) {
    return switch (command) {
      case Receive(int count) -> List.of(new Received(count));
      case Order(int count) -> List.of(count <= stock ? new Shipped(count) : new Declined(count));
    };
  }

  private static int evolve(int stock, Event event) {
    return switch (event) {
      case Received(int count) -> stock + count;
      case Shipped(int count) -> stock - count;
      case Declined ignored -> stock;
    };
  }
}
