package dev.trimaran.events.toolkit.projection;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The task of populating one generation of a read model.
 *
 * @param waiting null if the task writes the current generation. For a rebuild, maps each stream
 *     that is quarantined in the current generation to the position of its first waiting event.
 *     During a rebuild, only those waiting events may cause effects or fail
 */
record ProjectionTask(
    ProjectionContext context,
    Projection projection,
    Ownership owner,
    @Nullable Map<String, Long> waiting) {

  /**
   * Returns whether this is a rebuild and the current generation has handled, or will handle, the
   * event.
   */
  boolean handledElsewhere(String stream, long position) {
    return waiting != null && waiting.getOrDefault(stream, Long.MAX_VALUE) > position;
  }
}
