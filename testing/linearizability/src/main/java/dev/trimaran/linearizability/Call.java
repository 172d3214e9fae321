package dev.trimaran.linearizability;

import java.util.Arrays;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One call in a history. All invocations and completions in a history are numbered in the order in
 * which they happened. These sequence numbers are called positions.
 *
 * @param client the name of the caller, used only for display
 * @param operation the request
 * @param outcome whether the call returned a result, failed, or has an unknown outcome
 * @param result the result if the outcome is {@link Outcome#OK}, otherwise null
 * @param invoked the position of the invocation
 * @param completed the position of the completion, or {@link #NEVER} if the outcome is unknown
 * @param invokedNanos the time of the invocation, used only for display
 * @param completedNanos the time of the completion, used only for display; -1 if the outcome is
 *     unknown
 * @param <O> the type of operations
 * @param <R> the type of results
 */
public record Call<O, R>(
    String client,
    O operation,
    Outcome outcome,
    @Nullable R result,
    long invoked,
    long completed,
    long invokedNanos,
    long completedNanos) {

  /** The completion position of a call whose outcome is unknown. */
  public static final long NEVER = Long.MAX_VALUE;

  /** The outcome of a call, as far as its client can determine it. */
  public enum Outcome {
    /** The call took effect and returned a result. */
    OK,
    /** The call has certainly not taken effect and never will. */
    FAILED,
    /** The call may have taken effect, may do so later, or may never do so. */
    UNKNOWN
  }

  public Call {
    Objects.requireNonNull(operation, "the operation of a call must not be null");
    if (invoked >= completed) {
      throw new IllegalArgumentException("a call must complete after it was invoked");
    }
    if ((outcome == Outcome.UNKNOWN) != (completed == NEVER)) {
      throw new IllegalArgumentException(
          "a call must complete at position NEVER if and only if its outcome is UNKNOWN");
    }
    if (outcome != Outcome.OK && result != null) {
      throw new IllegalArgumentException("only a call whose outcome is OK can have a result");
    }
  }

  Call<O, R> withUnknownOutcome() {
    return new Call<>(client, operation, Outcome.UNKNOWN, null, invoked, NEVER, invokedNanos, -1);
  }

  @Override
  public String toString() {
    String end = outcome == Outcome.UNKNOWN ? "" : " to " + millis(completedNanos);
    String response =
        switch (outcome) {
          case OK -> " returned " + format(result);
          case FAILED -> " failed";
          case UNKNOWN -> ", outcome unknown";
        };
    return client + ": " + operation + response + " [" + millis(invokedNanos) + end + "]";
  }

  /** Formats a result. Arrays are shown by content, because they are compared by content. */
  static String format(@Nullable Object result) {
    String bracketed = Arrays.deepToString(new @Nullable Object[] {result});
    return bracketed.substring(1, bracketed.length() - 1);
  }

  private static String millis(long nanos) {
    return String.format(Locale.ROOT, "%.3f ms", nanos / 1e6);
  }
}
