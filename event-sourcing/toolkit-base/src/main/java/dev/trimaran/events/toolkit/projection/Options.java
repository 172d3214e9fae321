package dev.trimaran.events.toolkit.projection;

import dev.trimaran.base.Checks;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.Timeouts;
import dev.trimaran.events.toolkit.subscription.Backoff;
import java.time.Duration;

/**
 * The options of projections.
 *
 * @param lease the time after which another process replaces a silent owner; also the longest idle
 *     time of a transaction on PostgreSQL
 * @param batch the most events of a transaction, 1 to {@link Read#MAX_EVENTS}
 * @param poison how often, and with which pauses, a failing event is tried before its stream is put
 *     into quarantine
 */
public record Options(Duration lease, int batch, Backoff poison) {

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

  public Options withPoison(Backoff other) {
    return new Options(lease, batch, other);
  }
}
