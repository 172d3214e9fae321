package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.status.Lag;
import dev.trimaran.events.toolkit.status.WorkerException;
import java.time.Duration;
import java.util.Optional;

/**
 * A handle to a projection that has been started and is applying events from the log to its read
 * model.
 */
public interface RunningProjection extends AutoCloseable {

  /**
   * Waits until the read model reflects the given event and all earlier events, except for the
   * events of other streams that are in {@linkplain Quarantined quarantine}. An event that has
   * failed, or waits for a failed event, is not reflected until it is retried or skipped. It does
   * not matter which instance or which version of the projection writes the tables.
   *
   * <p>Unless the projection is inline, this method returns by its timeout even if the database
   * does not answer. A first read of another instance's checkpoint may take 500 ms, however short
   * the timeout is.
   *
   * @param position the position of the event, as returned by its append
   * @return true if the position was reached, or false if the timeout elapsed first. An inline
   *     projection returns false at once if an event has failed; see {@link #failure}
   * @throws ProjectionException if the projection was started with {@link Projector#inline} and
   *     cannot continue for another reason
   * @throws EventLogException if the event belongs to this thread's open transaction
   */
  boolean await(long position, Duration timeout) throws InterruptedException;

  /** Returns the first position that the read model does not reflect yet. */
  long position();

  /**
   * Measures how far the read model is behind, also on a standby. The result is empty if the
   * checkpoint is unavailable or does not belong to the log.
   *
   * @throws EventLogException if the log fails
   */
  Optional<Lag> lag();

  /**
   * Returns the failure that blocks the projection or leaves its rows incomplete, if any. The
   * projection retries automatically after an outage. A {@link WorkerException} means that a call
   * hangs. An event that has {@linkplain Quarantined failed} is reported on every instance: as a
   * {@link ProjectionException} where it has stopped the projection, and otherwise as a {@link
   * QuarantineException}. An instance whose version is superseded returns a {@link
   * ProjectionException}, although its {@link #await} still works.
   */
  Optional<Throwable> failure();

  /** Stops the projection after the current batch. */
  @Override
  void close();
}
