package dev.trimaran.learn.store;

/** The answer to an append. */
public sealed interface AppendOutcome {

  /**
   * The events are on disk.
   *
   * @param revision of the last of them
   */
  record Appended(long revision) implements AppendOutcome {}

  /**
   * The stream is not where the writer expected it, and nothing was written.
   *
   * @param revision of the stream's last event; -1 when it has none
   */
  record Conflict(long revision) implements AppendOutcome {}
}
