package dev.trimaran.events.toolkit.process;

import dev.trimaran.events.toolkit.context.EventContext;
import java.time.Instant;
import java.util.Comparator;
import java.util.UUID;

/**
 * A pending deadline of a process.
 *
 * @param name the deadline's current name, after any renames
 * @param id the id of the input that is delivered when the deadline expires
 * @param position the log position of the step that set the deadline
 * @param cause the event context for that input
 */
record Deadline(
    String process, String name, Instant due, UUID id, long position, EventContext cause)
    implements Comparable<Deadline> {

  private static final Comparator<Deadline> ORDER =
      Comparator.comparing(Deadline::due)
          .thenComparing(Deadline::process)
          .thenComparing(Deadline::name);

  @Override
  public int compareTo(Deadline other) {
    return ORDER.compare(this, other);
  }
}
