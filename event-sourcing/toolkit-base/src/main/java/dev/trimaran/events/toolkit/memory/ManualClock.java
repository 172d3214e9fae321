package dev.trimaran.events.toolkit.memory;

import dev.trimaran.events.toolkit.log.EventLog;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicReference;

/** A clock that only moves when a test advances it. */
public final class ManualClock implements InstantSource {

  private final AtomicReference<Instant> now;

  public ManualClock(Instant start) {
    now = new AtomicReference<>(start);
  }

  /** Advances the clock in one jump. {@code EventStore.passTime} also stops at each deadline. */
  public void advance(Duration time) {
    now.updateAndGet(before -> before.plus(time));
  }

  /**
   * Returns a view of an embedded or remote log, in which the events that are appended through the
   * view have this clock's time. The other logs take a clock themselves. The view keeps each
   * timestamp in memory, and the stored events keep their real time.
   */
  public EventLog stamping(EventLog log) {
    return new StampedLog(log, this);
  }

  @Override
  public Instant instant() {
    return now.get();
  }
}
