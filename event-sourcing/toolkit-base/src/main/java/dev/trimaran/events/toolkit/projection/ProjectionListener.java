package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.status.HungCall;
import dev.trimaran.events.toolkit.status.Lag;
import dev.trimaran.events.toolkit.status.WorkScope;
import java.util.List;

/**
 * Receives progress and failure notifications for a {@link Projector}'s projections, for metrics
 * and alerts. The methods are called concurrently by the threads that write the tables, so they
 * must be thread-safe and return quickly. Exceptions that they throw are logged.
 */
public interface ProjectionListener {

  /**
   * Called on the thread that is about to apply a batch of events, for example to begin a span. The
   * batches of a rebuild are not reported.
   *
   * @param position the position of the batch's first event
   */
  default WorkScope applying(String projection, long position) {
    return WorkScope.NONE;
  }

  /**
   * Called after a worker has processed events or has waited about one second for new events.
   *
   * @param events the number of events since the last call, including events of quarantined streams
   * @param behind the number of {@linkplain Lag#events events} of the projection's types that wait
   * @param quarantined the number of streams that are suspended because one of their events failed
   */
  default void progressed(String projection, int events, long behind, int quarantined) {}

  /** Called before each call of {@link #progressed}, with the lag in events and in time. */
  default void lagMeasured(String projection, Lag lag) {}

  /** Called when an event or the whole projection fails, and again for each failed retry. */
  default void failed(String projection, Throwable reason) {}

  /**
   * Called when the projection stops in this process, because it was closed or another process took
   * over.
   */
  default void ended(String projection) {}

  /**
   * Called when a call has run for longer than the lease, and when it ends. The list has all such
   * calls.
   */
  default void hanging(String projection, List<HungCall> calls) {}
}
