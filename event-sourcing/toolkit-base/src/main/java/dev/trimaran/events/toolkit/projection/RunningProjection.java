package dev.trimaran.events.toolkit.projection;

import java.time.Duration;
import java.util.Optional;

/** A handle to a projection that is following the log. */
public interface RunningProjection extends AutoCloseable {

  /**
   * Waits until the read model reflects the given event and all earlier events. Events of
   * quarantined streams count as processed.
   *
   * @param position the position of the event, as returned by its append
   * @return true if the position was reached, or false if the timeout elapsed first
   * @throws ProjectionException if an inline projection cannot continue
   */
  boolean await(long position, Duration timeout) throws InterruptedException;

  /** Returns the first position that the read model does not reflect yet. */
  long position();

  /**
   * Returns the failure that currently blocks the projection, which retries automatically. If the
   * projection is running but has quarantined a stream, returns a {@link QuarantineException}.
   */
  Optional<Throwable> failure();

  /** Stops the projection after the current batch. */
  @Override
  void close();
}
