package dev.trimaran.events.node.api;

import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.StreamState;

/** Converts expectations and states of streams between the protocol and the store. */
final class Revisions {

  static final long ANY = -2;
  static final long NO_STREAM = -1;
  static final long EXISTS = -4;
  static final long SOFT_DELETED = -5;
  static final long TOMBSTONED = -6;

  private Revisions() {}

  static long number(ExpectedRevision expected) {
    return switch (expected) {
      case ExpectedRevision.Any _ -> ANY;
      case ExpectedRevision.NoStream _ -> NO_STREAM;
      case ExpectedRevision.StreamExists _ -> EXISTS;
      case ExpectedRevision.SoftDeleted _ -> SOFT_DELETED;
      case ExpectedRevision.Tombstoned _ -> TOMBSTONED;
      case ExpectedRevision.Exactly(long revision) -> revision;
    };
  }

  /** The state of a stream as a number of the second protocol. */
  static long number(StreamState state) {
    return switch (state.kind()) {
      case ABSENT -> NO_STREAM;
      case LIVE -> state.revision();
      case SOFT_DELETED -> SOFT_DELETED;
      case TOMBSTONED -> TOMBSTONED;
    };
  }

  /**
   * Whether a write failed because the stream is deleted: it is tombstoned, or it is soft-deleted
   * and the client expected it to exist.
   */
  static boolean isDeleted(ExpectedRevision expected, StreamState actual) {
    return actual.kind() == StreamState.Kind.TOMBSTONED
        || actual.kind() == StreamState.Kind.SOFT_DELETED
            && expected.equals(ExpectedRevision.STREAM_EXISTS);
  }

  /**
   * The expectation of a write. All messages have the same choice with the same field numbers:
   * {@code revision 2, no_stream 3, any 4, stream_exists 5}.
   *
   * @param field that is set, 0 when none is
   * @param revision of field 2
   */
  static ExpectedRevision expected(int field, long revision) {
    return switch (field) {
      case 2 -> exactly(revision);
      case 3 -> ExpectedRevision.NO_STREAM;
      case 4 -> ExpectedRevision.ANY;
      case 5 -> ExpectedRevision.STREAM_EXISTS;
      default -> throw Failures.invalid("the options have no expected revision");
    };
  }

  /**
   * An exact revision. It is unsigned in the protocol, and no stream can have one beyond the range
   * of long.
   */
  private static ExpectedRevision exactly(long revision) {
    if (revision < 0) {
      throw Failures.invalid(
          "a revision must be between 0 and 2^63 - 1, but got " + Long.toUnsignedString(revision));
    }
    return ExpectedRevision.exactly(revision);
  }
}
