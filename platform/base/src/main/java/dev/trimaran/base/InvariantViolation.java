package dev.trimaran.base;

/**
 * Thrown when an internal invariant is violated. The error is not recoverable, so the node stops.
 */
public final class InvariantViolation extends IllegalStateException {

  private static final long serialVersionUID = 1L;

  public InvariantViolation(String invariant) {
    super(invariant);
  }
}
