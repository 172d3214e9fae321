package dev.trimaran.events.core.model;

/**
 * The state of a stream at one point in time.
 *
 * @param revision the revision of the last event, or -1 if the stream never had an event. A
 *     soft-deleted stream keeps its revision, because numbering continues with the next append.
 */
public record StreamState(Kind kind, long revision) {

  /** The stream does not exist. */
  public static final StreamState ABSENT = new StreamState(Kind.ABSENT, -1);

  /** The kinds of states that an {@link ExpectedRevision} distinguishes. */
  public enum Kind {
    ABSENT,
    LIVE,
    /** The stream appears not to exist. The next append makes it live again. */
    SOFT_DELETED,
    /** The stream is permanently deleted and accepts no more events. */
    TOMBSTONED
  }
}
