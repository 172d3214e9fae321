package dev.trimaran.events.toolkit.log;

/**
 * How far a projection is, for those who watch the event store.
 *
 * @param position the first one that it has not handled; -1 when it fails before it knows that
 * @param quarantined streams that it leaves out now
 */
public record ProjectionReport(String name, State state, long position, long quarantined) {

  /** What a projection does. */
  public enum State {
    RUNNING,
    /** Its last attempt has failed, and it tries again. */
    FAILING,
    /** It was closed. */
    STOPPED
  }
}
