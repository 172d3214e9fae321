package dev.trimaran.apichaos.values;

/** The result of storing and reading a value in one place. */
sealed interface Outcome {
  record Read(Object value) implements Outcome {}

  /** The reader has thrown the exception that its place documents. */
  record Failed(String message) implements Outcome {}

  /** The reader has skipped the snapshot, called the loader, or not found the key. */
  record Missed() implements Outcome {}

  /** The writer has not stored the value. */
  record Rejected(String message) implements Outcome {}

  /** The writer or the reader has thrown any other exception. */
  record Crashed(String message) implements Outcome {}
}
