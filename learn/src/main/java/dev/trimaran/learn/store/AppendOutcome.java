package dev.trimaran.learn.store;

/** The result of an append. */
public sealed interface AppendOutcome {

  /**
   * The append succeeded, and its events are on disk.
   *
   * @param revision the revision of the last appended event
   */
  record Appended(long revision) implements AppendOutcome {}

  /**
   * The stream's revision differs from the expected revision, so nothing was written.
   *
   * @param revision the revision of the stream's last event, or -1 if the stream is empty
   */
  record Conflict(long revision) implements AppendOutcome {}
}
