package dev.trimaran.events.toolkit.projection;

import dev.trimaran.base.Checks;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.Timeouts;
import dev.trimaran.events.toolkit.subscription.Backoff;
import java.time.Duration;

/**
 * Options that control how projections run.
 *
 * @param lease the time after which a standby process takes over a projection from an unresponsive
 *     process; on PostgreSQL, also the maximum time that a transaction may be idle
 * @param batch the maximum number of events per transaction, from 1 to {@link Read#MAX_EVENTS}
 * @param poison the retry schedule for an event whose handler fails. When all attempts have failed,
 *     the event {@linkplain Quarantined waits for an operator}
 */
public record Options(Duration lease, int batch, Backoff poison) {

  /**
   * The defaults: a 10-second lease, batches of {@link Read#MAX_EVENTS} events, and 5 attempts with
   * delays from 100 ms up to 2 seconds.
   */
  public static final Options DEFAULT =
      new Options(
          Duration.ofSeconds(10),
          Read.MAX_EVENTS,
          new Backoff(Duration.ofMillis(100), Duration.ofSeconds(2), 5));

  public Options {
    lease = Timeouts.clamp(lease);
    Checks.argument(lease.toMillis() >= 1, "the lease duration must be at least 1 ms");
    Checks.argument(
        batch >= 1 && batch <= Read.MAX_EVENTS,
        "the batch size must be between 1 and " + Read.MAX_EVENTS + " events");
  }

  public Options withLease(Duration other) {
    return new Options(other, batch, poison);
  }

  public Options withBatch(int events) {
    return new Options(lease, events, poison);
  }

  /**
   * Sets the retry schedule for a failing event. With {@link Backoff#FOREVER}, the projection stops
   * at the event after five attempts, even if its streams are independent, and then tries the event
   * every few seconds.
   */
  public Options withPoison(Backoff other) {
    return new Options(lease, batch, other);
  }

  boolean retriesForever() {
    return poison.attempts() == Backoff.FOREVER.attempts();
  }
}
