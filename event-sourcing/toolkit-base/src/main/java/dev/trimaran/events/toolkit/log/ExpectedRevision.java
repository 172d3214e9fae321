package dev.trimaran.events.toolkit.log;

import dev.trimaran.base.Checks;

/** The state of a stream that a writer expects. */
public sealed interface ExpectedRevision {

  ExpectedRevision ANY = new Any();
  ExpectedRevision NO_STREAM = new NoStream();
  ExpectedRevision STREAM_EXISTS = new StreamExists();

  /** The stream's last event has this revision. */
  static ExpectedRevision exactly(long revision) {
    return new Exactly(revision);
  }

  /** Any state. */
  record Any() implements ExpectedRevision {}

  /** The stream has no events, or is deleted. */
  record NoStream() implements ExpectedRevision {}

  /** The stream has events and is not deleted. */
  record StreamExists() implements ExpectedRevision {}

  /**
   * The stream's last event has exactly this revision.
   *
   * @param revision from 0
   */
  record Exactly(long revision) implements ExpectedRevision {
    public Exactly {
      Checks.argument(revision >= 0, "the expected revision must not be negative");
    }
  }
}
