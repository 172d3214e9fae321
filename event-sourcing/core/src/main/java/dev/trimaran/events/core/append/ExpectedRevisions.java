package dev.trimaran.events.core.append;

import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.StreamState;

/** Compares the actual state of a stream with the state that a writer expects. */
public final class ExpectedRevisions {

  private ExpectedRevisions() {}

  /**
   * Returns whether events may be appended to a stream, given the state that the writer expects.
   * Always returns false for a tombstoned (permanently deleted) stream, which accepts no more
   * events.
   */
  public static boolean isMet(ExpectedRevision expected, StreamState actual) {
    return actual.kind() != StreamState.Kind.TOMBSTONED && isGuardMet(expected, actual);
  }

  /**
   * Returns whether a stream is in the state that a guard expects. A guard is a write without
   * events, which only checks a stream's state. Unlike other writes, a guard can succeed on a
   * tombstoned stream.
   */
  public static boolean isGuardMet(ExpectedRevision expected, StreamState actual) {
    StreamState.Kind kind = actual.kind();
    boolean tombstoned = kind == StreamState.Kind.TOMBSTONED;
    return switch (expected) {
      case ExpectedRevision.Any _ -> true;
      case ExpectedRevision.NoStream _ -> kind != StreamState.Kind.LIVE;
      case ExpectedRevision.StreamExists _ -> kind == StreamState.Kind.LIVE;
      case ExpectedRevision.SoftDeleted _ -> kind == StreamState.Kind.SOFT_DELETED;
      case ExpectedRevision.Tombstoned _ -> tombstoned;
      case ExpectedRevision.Exactly(long revision) -> !tombstoned && actual.revision() == revision;
    };
  }
}
