package dev.trimaran.events.toolkit.released;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.released.ToolLibrary.Borrower;
import dev.trimaran.events.toolkit.released.ToolLibrary.Dues;
import dev.trimaran.events.toolkit.released.ToolLibrary.Lent;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.snapshot.SnapshotPolicy;
import dev.trimaran.events.toolkit.snapshot.Snapshots;
import java.util.List;

/**
 * The {@link ToolLibrary} with returns and personal data, whose database of release 0.5.0 is in
 * {@code postgres.sql.gz}. Stored data depends on its names.
 *
 * <p>The members {@code m1} and {@code m9} have a profile with a snapshot, and {@code m9} is
 * erased. The loans of {@code m1} and {@code m2} have open deadlines. {@code m5} has returned the
 * rake, which ended its process. {@code m4} has returned the axe, but all three workers are stuck
 * on that loan. The table {@code mail_service} has the idempotency key of the handler's failed
 * call.
 */
final class ExtendedToolLibrary {

  record Returned(String tool) {}

  record Named(String member, String name) {}

  record Profile(String name) {}

  static final JsonEvents EVENTS =
      JsonEvents.of(ToolLibrary.Event.class, Returned.class, Named.class)
          .tagged(Lent.class, lent -> List.of("tool:" + lent.tool(), "member:" + lent.member()))
          .subject(Named.class, Named::member)
          .forgotten(Named.class, erased -> new Named("?", "erased"));

  static final Decider<Named, Profile, Named> PROFILE =
      Decider.of(
          new Profile(""),
          (named, profile) -> List.of(named),
          (profile, named) -> new Profile(named.name()));

  static final ProcessDefinition<Borrower, Record> FEES =
      ToolLibrary.FEES.follows(Returned.class, Returned::tool);

  private ExtendedToolLibrary() {}

  static EventStore store(EventLog log) {
    return EventStore.over(log, EVENTS)
        .keeping(
            Snapshots.of(Dues.class, SnapshotPolicy.EXPLICIT)
                .and(Profile.class, SnapshotPolicy.EXPLICIT, 1));
  }
}
