package dev.trimaran.base;

import java.util.function.Supplier;

/**
 * Assertions that are always enabled. Use {@link #that} for internal invariants: a failure
 * indicates a bug in Trimaran and stops the node. Use {@link #argument} to validate arguments: a
 * failure indicates a bug in the caller.
 */
public final class Checks {

  private Checks() {}

  /** Throws {@link InvariantViolation} if the condition is false. */
  public static void that(boolean condition, String invariant) {
    if (!condition) {
      throw new InvariantViolation(invariant);
    }
  }

  /**
   * Throws {@link InvariantViolation} if the condition is false, and includes the two compared
   * values in the message.
   */
  public static void that(boolean condition, String invariant, long left, long right) {
    if (!condition) {
      throw new InvariantViolation(invariant + " (" + left + ", " + right + ")");
    }
  }

  /** Throws {@link IllegalArgumentException} if the condition is false. */
  public static void argument(boolean condition, String requirement) {
    if (!condition) {
      throw new IllegalArgumentException(requirement);
    }
  }

  /** Like {@link #argument(boolean, String)}, for a hot path that must not build the message. */
  public static void argument(boolean condition, Supplier<String> requirement) {
    if (!condition) {
      throw new IllegalArgumentException(requirement.get());
    }
  }
}
