package dev.trimaran.cache.core.engine;

/** The result of passing a request to the engine. */
public enum Outcome {
  /** The command ran to completion without an error. */
  SUCCEEDED,
  /** The command ran and returned an error. */
  FAILED,
  /** The request failed a check, such as the permission check, and did not run. */
  REJECTED,
  /** The request was added to the client's open transaction. */
  QUEUED,
  /** The request waits for a key or for the end of {@code CLIENT PAUSE}, and has no reply yet. */
  BLOCKED
}
