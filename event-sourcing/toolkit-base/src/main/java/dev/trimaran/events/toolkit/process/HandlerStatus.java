package dev.trimaran.events.toolkit.process;

import dev.trimaran.events.toolkit.status.Lag;
import java.time.Instant;
import java.util.List;

/**
 * The state of an event handler at its last checkpoint.
 *
 * @param name the handler's name
 * @param leased whether an instance has acquired the lease and has not released it. It stays true
 *     after a crash
 * @param updated when the checkpoint was written; an idle handler does not write it
 * @param position the log position of the next event to read
 * @param lag the number of events that wait; see {@link Lag#events}
 * @param stuck the streams that are stuck, each with its failed event, and the streams whose call
 *     has run for longer than the lease
 */
public record HandlerStatus(
    String name, boolean leased, Instant updated, long position, long lag, List<Stuck> stuck) {

  public HandlerStatus {
    stuck = List.copyOf(stuck);
  }
}
