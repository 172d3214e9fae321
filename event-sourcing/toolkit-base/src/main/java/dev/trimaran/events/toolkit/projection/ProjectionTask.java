package dev.trimaran.events.toolkit.projection;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The task of populating one generation (one set of tables) of a read model. Readers use the
 * current generation, while a rebuild populates a new one.
 *
 * @param waiting null if the task writes the current generation. For a rebuild, the streams that
 *     the current generation has suspended after a failure, each with the position of its first
 *     unapplied event. Only those unapplied events may cause side effects or fail without aborting
 *     the rebuild, because the current generation handles all other events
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
