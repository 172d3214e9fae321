package dev.trimaran.chaos.history;

import dev.trimaran.base.Checks;
import org.jspecify.annotations.Nullable;

/**
 * One operation of one client in a recorded history. All invocations and completions in a history
 * are numbered in the order in which they happened. These sequence numbers are called positions.
 *
 * @param id the ID, which is unique within the history
 * @param process the number of the client; each client has at most one operation in progress
 * @param invoked the position of the invocation
 * @param ended the position of the completion, or {@link #NEVER} if the outcome is unknown
 * @param invokedNanos the time of the invocation, used only for display
 * @param endedNanos the time of the completion, used only for display; -1 if the operation did not
 *     complete
 * @param answer the response if the outcome is {@link Outcome#OK}, otherwise null
 */
public record Operation(
    long id,
    int process,
    Command command,
    long invoked,
    long ended,
    long invokedNanos,
    long endedNanos,
    Outcome outcome,
    @Nullable Answer answer) {

  /**
   * The completion position of an operation whose outcome is unknown. Such an operation is called
   * open, and counts as in progress until the end of the history.
   */
  public static final long NEVER = Long.MAX_VALUE;

  public Operation {
    Checks.argument(invoked < ended, "an operation must end after it was invoked");
    Checks.argument(
        (outcome == Outcome.OK) == (answer != null),
        "an operation must have an answer if and only if its outcome is OK");
    Checks.argument(
        (outcome == Outcome.INFO) == (ended == NEVER),
        "an operation must be open if and only if its outcome is INFO");
  }

  /** Returns a copy of this operation with an unknown outcome. */
  public Operation withoutOutcome() {
    return new Operation(
        id, process, command, invoked, NEVER, invokedNanos, -1, Outcome.INFO, null);
  }

  /** Returns the response, or throws {@link IllegalStateException} if there is none. */
  public Answer requireAnswer() {
    if (answer == null) {
      throw new IllegalStateException("operation " + id + " has no answer");
    }
    return answer;
  }
}
