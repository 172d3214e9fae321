package dev.trimaran.events.toolkit.process;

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
 * @param lag the number of events of the handler's types from that position on. If they exceed one
 *     page of at most 1,000 events, the rest of the log is counted regardless of type. Earlier
 *     events that wait in stuck streams are not included, and a stream that is catching up after a
 *     successful retry counts as one event
 * @param stuck the streams that are stuck, each with its failed event, and the streams whose call
 *     has run for longer than the lease
 */
public record HandlerStatus(
    String name, boolean leased, Instant updated, long position, long lag, List<Stuck> stuck) {

  public HandlerStatus {
    stuck = List.copyOf(stuck);
  }
}
