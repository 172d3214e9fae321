package dev.trimaran.base;

/**
 * A failed request, and the conclusions it permits. The exceptions of the Java API, the event logs,
 * the key-value client and the Raft library implement this interface.
 *
 * {@snippet :
 * boolean mayRepeat = e instanceof RequestFailure f && f.isDefinite() && f.isTransient();
 * }
 */
public interface RequestFailure {
  /** Returns true if the request has had no effect, and never will. */
  boolean isDefinite();

  /**
   * Returns whether a later attempt may succeed. Unless the failure is also definite, only
   * idempotent work may be repeated.
   */
  boolean isTransient();
}
