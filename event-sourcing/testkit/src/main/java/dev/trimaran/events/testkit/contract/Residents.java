package dev.trimaran.events.testkit.contract;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.snapshot.SnapshotPolicy;
import dev.trimaran.events.toolkit.snapshot.Snapshots;
import java.util.List;
import java.util.stream.Collectors;

/** A small application with personal data, for the tests of erasure. */
final class Residents {
  record Moved(String person, String street) {}

  record Streets(String all) {}

  static final Decider<Moved, Streets, Moved> HOME = home(() -> {});

  private Residents() {}

  /**
   * Returns a decider that runs an action after it has read its events, and before a snapshot is
   * saved.
   */
  static Decider<Moved, Streets, Moved> home(Runnable onEvent) {
    return Decider.of(
        new Streets(""),
        (move, state) -> List.of(move),
        (state, move) -> {
          onEvent.run();
          return new Streets(state.all + move.street);
        });
  }

  static EventStore store(EventLog log) {
    return store(
        log,
        JsonEvents.of(Moved.class)
            .subject(Moved.class, Moved::person)
            .skippingForgotten(Moved.class)
            .tagged(Moved.class, move -> List.of(move.person)));
  }

  static EventStore store(EventLog log, JsonEvents events) {
    return EventStore.over(log, events)
        .keeping(Snapshots.of(Streets.class, SnapshotPolicy.EXPLICIT));
  }

  /** Returns the data of all events and snapshots after a position. */
  static String dataAfter(EventLog log, long position) {
    return Samples.readAll(log, Read.matching(EventQuery.ALL).from(position + 1).upToDate())
        .stream()
        .map(event -> new String(event.event().data(), UTF_8))
        .collect(Collectors.joining());
  }
}
