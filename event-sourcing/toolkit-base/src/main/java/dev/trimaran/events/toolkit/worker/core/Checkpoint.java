package dev.trimaran.events.toolkit.worker.core;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Everything that the next lease holder needs.
 *
 * @param timersFrom the position of the oldest step that has a pending deadline
 * @param settledBefore a position before which no call is unfinished, or 0 if that is unknown
 * @param dueUs when the worker has work even without a new event, or {@link Settings#NEVER}
 */
public record Checkpoint(
    Coverage coverage,
    List<StoredBacklog> backlogs,
    @Nullable Waiting waiting,
    long timersFrom,
    long settledBefore,
    long dueUs,
    Overdue overdue) {

  /** Returns the position before which all events are handled. */
  public long handledBefore() {
    return backlogs.stream()
        .mapToLong(StoredBacklog::position)
        .reduce(coverage.readFrom(), Math::min);
  }
}
