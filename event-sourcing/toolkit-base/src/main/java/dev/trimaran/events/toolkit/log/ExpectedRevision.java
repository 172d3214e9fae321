package dev.trimaran.events.toolkit.log;

import dev.trimaran.base.Checks;

/** The state that a writer expects a stream to be in, for optimistic concurrency control. */
public sealed interface ExpectedRevision {

  ExpectedRevision ANY = new Any();
  ExpectedRevision NO_STREAM = new NoStream();
  ExpectedRevision STREAM_EXISTS = new StreamExists();

  /** Returns the expectation that the stream's last event has the given revision. */
  static ExpectedRevision exactly(long revision) {
    return new Exactly(revision);
  }

  /** The stream may be in any state. */
  record Any() implements ExpectedRevision {}

  /** The stream has no events, or is deleted. */
  record NoStream() implements ExpectedRevision {}

  /** The stream has events and is not deleted. */
  record StreamExists() implements ExpectedRevision {}

  /**
   * The stream's last event has exactly this revision.
   *
   * @param revision the zero-based revision
   */
  record Exactly(long revision) implements ExpectedRevision {
    public Exactly {
      Checks.argument(revision >= 0, "the expected revision must not be negative");
    }
  }
}
