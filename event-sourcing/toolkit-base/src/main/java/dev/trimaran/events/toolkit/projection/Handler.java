package dev.trimaran.events.toolkit.projection;

/**
 * Applies an event to a read model. A handler must have no other side effects, because it may be
 * called more than once for the same event.
 */
@FunctionalInterface
public interface Handler<E> {

  /**
   * Handles an event. Changes made through {@code db} are committed together with the projection's
   * checkpoint.
   *
   * @throws Exception if the event cannot be handled. The event is retried. If the retries fail
   *     too, the event's stream is {@linkplain Quarantined quarantined}
   */
  void on(E event, ReadModel db) throws Exception;
}
