package dev.trimaran.events.toolkit.log;

/**
 * The progress of a projection, as reported to the event store for monitoring.
 *
 * @param position the first position that the projection has not processed, or -1 if the projection
 *     failed before reading its checkpoint
 * @param quarantined the number of streams that the projection has suspended because one of their
 *     events failed
 */
public record ProjectionReport(String name, State state, long position, long quarantined) {

  /** The run state of a projection. */
  public enum State {
    RUNNING,
    /** The last attempt failed, and the projection is retrying. */
    FAILING,
    /** The projection was closed. */
    STOPPED
  }
}
