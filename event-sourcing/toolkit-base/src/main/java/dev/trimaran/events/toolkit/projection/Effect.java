package dev.trimaran.events.toolkit.projection;

/**
 * A side effect outside the database, such as sending an email, that a projection's handler has
 * requested. Effects are stored in an outbox table and delivered after the transaction commits.
 *
 * @param key a unique key that stays the same when the effect is redelivered; use it as the
 *     receiver's idempotency key. It contains the event's position, which another event can take
 *     after a restore, so prefer a business key, such as an invoice number, in the payload
 * @param topic the kind of effect, as named by the handler
 * @param stream the stream of the event that caused the effect; the effects of one stream are
 *     delivered in order
 * @param attempt the number of this delivery attempt, starting at 1
 */
public record Effect(String key, String topic, String payload, String stream, int attempt) {

  /** Performs effects. */
  @FunctionalInterface
  public interface Receiver {

    /**
     * Performs an effect.
     *
     * @throws Exception if the effect failed; it is redelivered after a delay
     */
    void deliver(Effect effect) throws Exception;
  }
}
