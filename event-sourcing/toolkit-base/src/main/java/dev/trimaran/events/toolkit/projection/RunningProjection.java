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
   * Waits until the read model reflects the given event and all earlier events. Events of
   * {@linkplain Quarantined quarantined} streams count as processed, although they have not been
   * applied. It does not matter which instance or which version of the projection writes the
   * tables.
   *
   * <p>Unless the projection is inline, this method returns by its timeout even if the database
   * does not answer. A first read of another instance's checkpoint may take 500 ms, however short
   * the timeout is.
   *
   * @param position the position of the event, as returned by its append
   * @return true if the position was reached, or false if the timeout elapsed first
   * @throws ProjectionException if the projection was started with {@link Projector#inline} and
   *     cannot continue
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
  default Optional<Lag> lag() {
    return Optional.empty();
  }

  /**
   * Returns the failure that currently blocks the projection, if any. The projection retries
   * automatically. A {@link WorkerException} means that a call hangs. If the projection is running
   * but has suspended a stream because one of the stream's events failed, returns a {@link
   * QuarantineException}. An instance whose version is superseded returns a {@link
   * ProjectionException}, although its {@link #await} still works.
   */
  Optional<Throwable> failure();

  /** Stops the projection after the current batch. */
  @Override
  void close();
}
