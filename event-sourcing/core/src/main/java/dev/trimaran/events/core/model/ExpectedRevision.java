package dev.trimaran.events.core.model;

import dev.trimaran.base.Checks;

/** The state that a writer expects a stream to be in. */
public sealed interface ExpectedRevision {

  ExpectedRevision ANY = new Any();
  ExpectedRevision NO_STREAM = new NoStream();
  ExpectedRevision STREAM_EXISTS = new StreamExists();
  ExpectedRevision SOFT_DELETED = new SoftDeleted();
  ExpectedRevision TOMBSTONED = new Tombstoned();

  /** The revision of the final event of a tombstoned (permanently deleted) stream. */
  long TOMBSTONE = Long.MAX_VALUE;

  /** Returns the expectation that the stream's last event has the given revision. */
  static ExpectedRevision exactly(long revision) {
    return new Exactly(revision);
  }

  /** The stream may be in any state. */
  record Any() implements ExpectedRevision {}

  /**
   * The stream has no events or is deleted. A permanently deleted stream satisfies this
   * expectation, but appending events to it still fails.
   */
  record NoStream() implements ExpectedRevision {}

  /** The stream has events and is not deleted. */
  record StreamExists() implements ExpectedRevision {}

  /** The stream is soft-deleted: its events are hidden, but a new append revives the stream. */
  record SoftDeleted() implements ExpectedRevision {}

  /**
   * The stream is tombstoned (permanently deleted). Such a stream accepts no events, so this
   * expectation is useful only for checking the stream's state without appending to it.
   */
  record Tombstoned() implements ExpectedRevision {}

  /**
   * The stream's last event has exactly this revision.
   *
   * @param revision the revision, starting at 0
   */
  record Exactly(long revision) implements ExpectedRevision {
    public Exactly {
      Checks.argument(revision >= 0, "the expected revision must not be negative");
    }
  }
}
