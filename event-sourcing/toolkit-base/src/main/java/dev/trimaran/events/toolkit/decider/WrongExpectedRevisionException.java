package dev.trimaran.events.toolkit.decider;

import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Page;

/**
 * Thrown when a stream is not at the revision that a command expects. Nothing was written. Unlike a
 * {@link ConflictException}, this means that the sender must look at the new state before it sends
 * the command again. The corresponding HTTP status is 412 (Precondition Failed).
 */
public final class WrongExpectedRevisionException extends RuntimeException {

  private static final long serialVersionUID = 1;

  private final long actual;

  WrongExpectedRevisionException(Scope scope, ExpectedRevision expected, long actual) {
    super(
        "%s %s, but the command expects %s: read the stream's state again"
            .formatted(
                scope,
                actual == Page.NONE ? "has no events" : "is at revision " + actual,
                describe(expected)));
    this.actual = actual;
  }

  private static String describe(ExpectedRevision expected) {
    return switch (expected) {
      case ExpectedRevision.Exactly(long revision) -> "revision " + revision;
      case ExpectedRevision.NoStream() -> "a new stream";
      case ExpectedRevision.StreamExists() -> "an existing stream";
      case ExpectedRevision.Any() -> "any revision";
    };
  }

  /** Returns the revision of the stream's last event, or -1 if the stream has no events. */
  public long actual() {
    return actual;
  }
}
