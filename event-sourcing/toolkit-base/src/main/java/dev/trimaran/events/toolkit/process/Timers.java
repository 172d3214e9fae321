package dev.trimaran.events.toolkit.process;

import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The pending deadlines of all process manager instances, ordered by due time. */
final class Timers {

  private final TreeSet<Deadline> ordered = new TreeSet<>();
  private final Map<String, Collection<Deadline>> byProcess = new HashMap<>();

  void clear() {
    ordered.clear();
    byProcess.clear();
  }

  /** Replaces the deadlines of a process. */
  void replace(String process, Collection<Deadline> open) {
    Collection<Deadline> old =
        open.isEmpty() ? byProcess.remove(process) : byProcess.put(process, open);
    ordered.removeAll(old == null ? List.of() : old);
    ordered.addAll(open);
  }

  /**
   * Returns the earliest deadline if it is due at or before the given time. Otherwise returns null.
   */
  @Nullable Deadline nextDue(Instant time) {
    return ordered.isEmpty() || ordered.getFirst().due().isAfter(time) ? null : ordered.getFirst();
  }

  /** Returns the due time of the earliest deadline, or null if there is none. */
  @Nullable Instant earliestDueTime() {
    return ordered.isEmpty() ? null : ordered.getFirst().due();
  }

  /**
   * Returns the log position at which the oldest pending deadline was set. Recovery must read from
   * there to find all deadlines. Returns {@code fallback} if no deadline is pending.
   */
  long oldestPosition(long fallback) {
    return ordered.stream().mapToLong(Deadline::position).min().orElse(fallback);
  }
}
