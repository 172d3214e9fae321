package dev.trimaran.learn.show;

/**
 * A command in the seat reservation system for one show, such as a concert. To reject a command,
 * throw {@link Refused}. Two rules apply to all commands:
 *
 * <ul>
 *   <li>Reject a command whose number of seats is less than one.
 *   <li>Until the ticket sale has been opened, reject every command except {@link Open}.
 * </ul>
 */
public sealed interface ShowCommand {

  /** Opens the sale. It is rejected if the sale is already open. */
  record Open(int seats) implements ShowCommand {}

  /**
   * Reserves seats under a reservation ID. The command is rejected if too few seats are free. If
   * the ID was already used with the same number of seats, the command is a retry and produces no
   * event, even if that reservation has been canceled. If the ID was used with a different number
   * of seats, the command is rejected.
   */
  record Reserve(String id, int seats) implements ShowCommand {}

  /**
   * Releases a reservation's seats. It is rejected if the ID is unknown. Canceling the same
   * reservation again produces no event.
   */
  record Cancel(String id) implements ShowCommand {}

  /**
   * Changes the total number of seats. The command is rejected if the new total is less than the
   * number of reserved seats. Resizing to the current size produces no event.
   */
  record Resize(int seats) implements ShowCommand {}
}
