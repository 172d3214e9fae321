package dev.trimaran.learn.show;

/**
 * What people ask of one show. Any number of seats below 1 is refused, and so is every command but
 * {@link Open} before the show is open. To refuse, throw {@link Refused}.
 */
public sealed interface ShowCommand {

  /** Opens the sale; refused when it is open. */
  record Open(int seats) implements ShowCommand {}

  /**
   * Reserves seats; refused when too few are free. If the id is known with the same number of seats
   * this is a retry and causes no event, even after a cancellation. With another number it is
   * refused.
   */
  record Reserve(String id, int seats) implements ShowCommand {}

  /** Frees a reservation's seats; refused for an unknown id. A second time it causes no event. */
  record Cancel(String id) implements ShowCommand {}

  /**
   * Moves the show to a hall with so many seats; refused when more are reserved. The present size
   * causes no event.
   */
  record Resize(int seats) implements ShowCommand {}
}
