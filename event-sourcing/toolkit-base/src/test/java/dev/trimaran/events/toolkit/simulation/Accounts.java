package dev.trimaran.events.toolkit.simulation;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.serialization.SerializationException;
import dev.trimaran.events.toolkit.snapshot.SnapshotPolicy;
import dev.trimaran.events.toolkit.snapshot.Snapshots;
import dev.trimaran.events.toolkit.snapshot.UnusableSnapshotException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Checks rule 12 on streams that both releases read, write, snapshot and truncate. A read gives the
 * state of all events that were ever written, or fails for a reason that the rule names.
 */
final class Accounts {
  sealed interface Event {}

  record Deposited(int euros, int amount) implements Event {}

  record Named(String account, String email) implements Event {}

  record Account(int balance, String email) {}

  private record Reader(boolean countsCents, int schema) {}

  private static final Decider<Event, Account, Event> ACCOUNT =
      Decider.of(
          new Account(0, ""),
          (event, account) -> List.of(event),
          (account, event) ->
              switch (event) {
                case Deposited deposit ->
                    new Account(account.balance() + deposit.amount(), account.email());
                case Named named -> new Account(account.balance(), named.email());
              });

  private final Simulation world;
  private String stream = "account-0";
  private int uses;

  /** The readers that may have saved the only copy of the state. Empty until a truncation. */
  private final Set<Reader> keepers = new HashSet<>();

  Accounts(Simulation world) {
    this.world = world;
  }

  void use() {
    uses++;
    if (uses % 12 == 0) {
      stream = "account-" + uses;
      keepers.clear();
    }
    if (world.injects(Fault.FORGET, 15)) {
      world.erasures.forget(stream);
    }
    Release release = world.random.nextInt(16) < uses % 12 ? world.latest : Release.FIRST;
    var reader = new Reader(release.countsCents(), world.random.nextInt(8) == 0 ? 2 : 1);
    EventStore store =
        EventStore.over(world.log.direct, release.events())
            .keeping(
                Snapshots.NONE.and(Account.class, SnapshotPolicy.everyEvents(2), reader.schema()));
    List<Object> events = world.log.written(stream).stream().map(Release::decode).toList();
    world.trace(() -> reader + " reads " + stream);
    Account actual;
    try {
      actual = store.state(stream, ACCOUNT);
    } catch (UnusableSnapshotException | SerializationException e) {
      world.require(mayFail(reader, events), "rule 12: " + stream + " cannot be read: " + e);
      return;
    }
    Account expected = model(release, events);
    world.require(
        actual.equals(expected),
        "rule 12: " + stream + " is " + actual + " instead of " + expected);
    if (!keepers.isEmpty()) {
      keepers.add(reader);
    }
    if (world.random.nextInt(3) > 0) {
      boolean names = world.random.nextInt(4) == 0 && !world.erasures.isForgotten(stream);
      store.handle(
          stream,
          ACCOUNT,
          names
              ? new Named(stream, Erasures.email(stream))
              : new Deposited(uses, release.amount(uses)));
    }
    if (world.injects(Fault.TRUNCATION, 5) && store.snapshot(stream, ACCOUNT)) {
      world.log.truncateBeforeLast(stream);
      keepers.add(reader);
    }
  }

  private Account model(Release release, List<Object> events) {
    int euros = 0;
    String email = "";
    for (Object event : events) {
      if (event instanceof Deposited deposit) {
        euros += deposit.euros();
      } else if (!world.erasures.isForgotten(stream)) {
        email = ((Named) event).email();
      }
    }
    return new Account(release.amount(euros), email);
  }

  private boolean mayFail(Reader reader, List<Object> events) {
    boolean hasCents =
        world.log.written(stream).stream()
            .map(world.log::json)
            .anyMatch(data -> !data.path("amount").equals(data.path("euros")));
    if (hasCents && !reader.countsCents()) {
      return true; // No release can read a newer version of an event.
    }
    // The only copy was erased, or has other upcasters or another schema.
    boolean isErased =
        world.erasures.isForgotten(stream) && events.stream().anyMatch(Named.class::isInstance);
    return !keepers.isEmpty() && (isErased || !keepers.equals(Set.of(reader)));
  }
}
