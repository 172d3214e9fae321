package dev.trimaran.events.embedded.growth;

import dev.trimaran.events.embedded.LogKind;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.snapshot.SnapshotPolicy;
import dev.trimaran.events.toolkit.snapshot.Snapshots;
import java.util.Collections;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The cost of a command grows only with the events since the snapshot. */
class CommandGrowthIT {
  record Metered() {}

  record Total(long units) {}

  private static final Decider<Integer, Total, Metered> METER =
      Decider.of(
          new Total(0),
          (count, total) -> Collections.nCopies(count, new Metered()),
          (total, event) -> new Total(total.units() + 1));

  @ParameterizedTest
  @EnumSource
  void commandWithoutAnId(LogKind kind) throws Exception {
    HistoryGrowth.of(
            "a command without an ID",
            kind,
            100,
            (log, history, fixture) -> {
              var store =
                  EventStore.over(log, JsonEvents.of(Metered.class))
                      .keeping(Snapshots.of(Total.class, SnapshotPolicy.EXPLICIT));
              store.handle("meter", METER, history);
              store.snapshot("meter", METER);
              return log.measure(() -> store.handle("meter", METER, 1));
            })
        .assertFlat();
  }
}
