package dev.trimaran.events.toolkit.process;

import dev.trimaran.events.toolkit.status.HungCall;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The state of a projection, a process manager or an event handler at its last checkpoint.
 *
 * @param leased whether an instance has acquired the lease and has not released it. It can stay
 *     true after a crash
 * @param updated when the checkpoint was written, which an idle worker does not do; empty for a
 *     projection
 * @param position the log position of the next event to read
 * @param lag the number of events and overdue deadlines that wait now, if it is known. {@link
 *     WorkerAdmin#lag} has the details
 * @param stuck the streams or processes that are stuck, each with its failed input
 * @param hung the calls that have run for longer than the lease
 * @param missedTypes the event types that another definition has followed, and whose events wait
 *     for an instance with that definition
 */
public record WorkerStatus(
    String name,
    boolean leased,
    Optional<Instant> updated,
    long position,
    OptionalLong lag,
    List<Stuck> stuck,
    List<HungCall> hung,
    List<String> missedTypes) {

  public WorkerStatus {
    stuck = List.copyOf(stuck);
    hung = List.copyOf(hung);
    missedTypes = List.copyOf(missedTypes);
  }
}
