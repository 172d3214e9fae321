package dev.trimaran.chaos.process.mixed;

import dev.trimaran.chaos.process.cluster.FaultKind;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * One step of a schedule: a membership change, a fault, or a fault during a membership change.
 *
 * @param count the number of members that are added or removed at the same time
 * @param departing the first member to remove or replace
 * @param victim the target of the fault
 * @param delay the time from the start of the change to the fault
 */
record Step(
    Change change,
    int count,
    Target departing,
    @Nullable FaultKind fault,
    Target victim,
    Duration delay) {

  enum Change {
    NONE,
    ADD,
    REMOVE,
    REPLACE
  }

  /** A node, selected by its function at the time of the step. */
  enum Target {
    KV_LEADER("kv leader"),
    EVENTS_LEADER("events leader"),
    CACHE_CONTROLLER("cache controller"),
    CACHE_PRIMARY("cache primary"),
    ANY("random"),
    OLDEST("oldest"),
    /** A node that is joining or leaving. */
    CHANGING("joining or leaving");

    private final String title;

    Target(String title) {
      this.title = title;
    }

    String title() {
      return title;
    }
  }

  /** Returns the number of members after this step. */
  int sizeAfter(int size) {
    return switch (change) {
      case ADD -> size + count;
      case REMOVE -> size - count;
      case NONE, REPLACE -> size;
    };
  }
}
