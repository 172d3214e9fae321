package dev.trimaran.learn.show;

/**
 * A command for one show. To reject a command, throw {@link Refused}. Reject every command with
 * fewer than one seat, and every command except {@link Open} while the sale has not been opened.
 */
public sealed interface ShowCommand {

  /** Opens the sale. It is rejected if the sale is already open. */
  record Open(int seats) implements ShowCommand {}

  /**
   * Reserves seats. It is rejected if too few seats are free. If the ID was already used with the
   * same number of seats, the command is a retry and produces no event, even after a cancellation.
   * If the ID was used with a different number of seats, the command is rejected.
   */
  record Reserve(String id, int seats) implements ShowCommand {}

  /**
   * Releases a reservation's seats. It is rejected if the ID is unknown. Canceling the same
   * reservation again produces no event.
   */
  record Cancel(String id) implements ShowCommand {}

  /**
   * Changes the total number of seats. It is rejected if more seats than that are reserved.
   * Resizing to the current size produces no event.
   */
  record Resize(int seats) implements ShowCommand {}
}
