package dev.trimaran.events.toolkit.worker.core;

import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * The calls of a tenure that have begun and have not returned a result. A call stays open if an
 * outage or a stop interrupts it, because its step may have unfinished commands (rule 9).
 */
final class OpenCalls {

  /** The value of {@code stepsEnd} when each call began. Invariant: the values do not decrease. */
  private final SequencedMap<Lane, Long> open = new LinkedHashMap<>();

  /** The position that follows the newest step of a successful call. */
  private long stepsEnd;

  int size() {
    return open.size();
  }

  void begin(Lane lane) {
    open.putIfAbsent(lane, stepsEnd);
  }

  void end(Lane lane, Result result) {
    open.remove(lane);
    if (result instanceof Result.Called called) {
      stepsEnd = Math.max(stepsEnd, called.settledBefore());
    }
  }

  /**
   * Returns a position that precedes the steps of all open calls, given the checkpoint's position.
   */
  long settledBefore(long position) {
    return open.isEmpty() ? Math.max(position, stepsEnd) : open.firstEntry().getValue();
  }
}
