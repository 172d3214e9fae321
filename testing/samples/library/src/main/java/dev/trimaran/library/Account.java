package dev.trimaran.library;

import dev.trimaran.events.embedded.EmbeddedEvents;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import java.nio.file.Path;
import java.util.List;

/** Adds up deposits in an embedded event store. */
final class Account {

  record Deposited(int amount) {}

  private static final Decider<Integer, Integer, Deposited> ACCOUNT =
      Decider.of(
          0,
          (amount, _) -> List.of(new Deposited(amount)),
          (sum, event) -> sum + event.amount());

  private Account() {}

  public static void main(String[] args) throws Exception {
    JsonEvents events = JsonEvents.of(Deposited.class);
    try (var store = EventStore.over(EmbeddedEvents.start(Path.of(args[0])), events)) {
      store.handle("account-7", ACCOUNT, 100);
      System.out.println("balance " + store.handle("account-7", ACCOUNT, 50).state());
    }
  }
}
