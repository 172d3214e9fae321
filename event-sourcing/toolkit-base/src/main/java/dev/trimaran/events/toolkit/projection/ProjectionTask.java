package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.worker.history.History;
import dev.trimaran.events.toolkit.worker.history.HistoryReader;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The task of populating one generation (one set of tables) of a read model. Readers use the
 * current generation, while a rebuild populates a new one.
 *
 * <p>Most events that a rebuild applies are also applied to the current generation. The rebuild
 * must not repeat their side effects, and it aborts if one of them fails. The exceptions are the
 * events that the current generation has not applied because their stream was suspended after a
 * failure. Those events may cause side effects, and their failure does not abort the rebuild.
 *
 * @param quarantinedPositions for a rebuild, a map from each suspended stream to the position of
 *     its first unapplied event; null if the task writes to the current generation
 */
record ProjectionTask(
    ProjectionContext context,
    Projection projection,
    Ownership owner,
    @Nullable Map<String, Long> quarantinedPositions,
    SkippedErasures erasures,
    WriteGate gate) {

  /** Creates a task for the current generation. */
  ProjectionTask(ProjectionContext context, Projection projection, Ownership owner) {
    this(
        context,
        projection,
        owner,
        null,
        new SkippedErasures(),
        new WriteGate(context, context.options().lease()));
  }

  /** Returns a reader that continues a checkpoint's history. */
  HistoryReader newReader(@Nullable History history) {
    Read request =
        Read.matching(projection.query(context.events())).atMost(context.options().batch());
    return new HistoryReader(context.log(), request, history);
  }

  /**
   * Returns whether this is a rebuild and the current generation has handled, or will handle, the
   * event.
   */
  boolean isHandledByCurrentGeneration(String stream, long position) {
    return quarantinedPositions != null
        && quarantinedPositions.getOrDefault(stream, Long.MAX_VALUE) > position;
  }
}
