package dev.trimaran.events.node.api.protocol;

import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.StreamState;

/** Converts expected revisions and stream states between their protocol and internal forms. */
public final class Revisions {

  public static final long ANY = -2;
  public static final long NO_STREAM = -1;
  public static final long EXISTS = -4;
  public static final long SOFT_DELETED = -5;
  public static final long TOMBSTONED = -6;

  private Revisions() {}

  public static long number(ExpectedRevision expected) {
    return switch (expected) {
      case ExpectedRevision.Any _ -> ANY;
      case ExpectedRevision.NoStream _ -> NO_STREAM;
      case ExpectedRevision.StreamExists _ -> EXISTS;
      case ExpectedRevision.SoftDeleted _ -> SOFT_DELETED;
      case ExpectedRevision.Tombstoned _ -> TOMBSTONED;
      case ExpectedRevision.Exactly(long revision) -> revision;
    };
  }

  /** Encodes the state of a stream as a number for version 2 of the protocol. */
  public static long number(StreamState state) {
    return switch (state.kind()) {
      case ABSENT -> NO_STREAM;
      case LIVE -> state.revision();
      case SOFT_DELETED -> SOFT_DELETED;
      case TOMBSTONED -> TOMBSTONED;
    };
  }

  /**
   * Returns whether a write failed because the stream is deleted. That is the case if the stream is
   * permanently deleted, or if it is soft-deleted and the client expected it to exist.
   */
  public static boolean isDeleted(ExpectedRevision expected, StreamState actual) {
    return actual.kind() == StreamState.Kind.TOMBSTONED
        || actual.kind() == StreamState.Kind.SOFT_DELETED
            && expected.equals(ExpectedRevision.STREAM_EXISTS);
  }

  /**
   * Decodes the expected revision of a write. In the protocol, the expected revision is a protobuf
   * {@code oneof} that has the same field numbers in all request messages: {@code revision = 2,
   * no_stream = 3, any = 4, stream_exists = 5}.
   *
   * @param field the number of the field that is set, or 0 if none is set
   * @param revision the value of field 2
   */
  public static ExpectedRevision expected(int field, long revision) {
    return switch (field) {
      case 2 -> exactly(revision);
      case 3 -> ExpectedRevision.NO_STREAM;
      case 4 -> ExpectedRevision.ANY;
      case 5 -> ExpectedRevision.STREAM_EXISTS;
      default -> throw Failures.invalid("the options have no expected revision");
    };
  }

  /**
   * Decodes an exact revision. The protocol uses unsigned numbers, but no stream can have a
   * revision beyond the range of long.
   */
  private static ExpectedRevision exactly(long revision) {
    if (revision < 0) {
      throw Failures.invalid(
          "a revision must be between 0 and 2^63 - 1, but got " + Long.toUnsignedString(revision));
    }
    return ExpectedRevision.exactly(revision);
  }
}
