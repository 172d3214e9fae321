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
    Coverage coverage, List<Aside> aside, long timersFrom, long settledBefore, long dueUs) {

  /**
   * A key whose inputs wait, from a position on.
   *
   * @param reason why the first input has failed, or null if the key is catching up after a retry
   * @param input identifies the failed input if the position does not, and is otherwise empty
   */
  public record Aside(String key, long position, @Nullable String reason, String input) {}

  /** Returns the position before which all events are handled. */
  public long handledBefore() {
    return aside.stream().mapToLong(Aside::position).reduce(coverage.readFrom(), Math::min);
  }
}
