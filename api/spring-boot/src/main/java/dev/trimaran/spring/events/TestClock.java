package dev.trimaran.spring.events;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.memory.ManualClock;
import java.time.InstantSource;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;

/**
 * Applies a {@link ManualClock} bean to both the events' timestamps and the deadlines, or to
 * neither, because a deadline counts from a timestamp. Other clock beans are ignored: production
 * code defines them too, and there the database's clock must order the events of all instances.
 */
final class TestClock {
  private static final System.Logger LOG = System.getLogger(TestClock.class.getName());

  private final ObjectProvider<ManualClock> clocks;
  private volatile @Nullable EventLog governed;

  TestClock(ObjectProvider<ManualClock> clocks) {
    this.clocks = clocks;
  }

  /** Opens a log with the {@code ManualClock}, or with the system's clock if there is none. */
  <L extends EventLog> L open(Function<InstantSource, L> open) {
    ManualClock clock = clocks.getIfAvailable();
    if (clock == null) {
      return open.apply(InstantSource.system());
    }
    L log = open.apply(clock);
    governed = log;
    return log;
  }

  /** Like {@link #open}, for a log that cannot take a clock. */
  EventLog stamping(EventLog log) {
    return open(source -> source instanceof ManualClock clock ? clock.stamping(log) : log);
  }

  EventStore applyTo(EventStore store) {
    if (store.log().equals(governed)) {
      return store.withClock(clocks.getObject());
    }
    if (clocks.getIfUnique() != null) {
      LOG.log(
          System.Logger.Level.WARNING,
          "The starter applies a ManualClock bean only to its own log. If you"
              + " define the EventLog bean, pass the clock to that log and to EventStore.withClock.");
    }
    return store;
  }
}
