package dev.trimaran.events.toolkit.log;

import java.util.List;

/** The result of an append. */
public sealed interface AppendResult {

  /**
   * The events were written, either by this request or by an earlier request with the same event
   * ids.
   *
   * @param revisions for each write in the append, the stream's last revision after that write, or
   *     -1 if the stream has never had an event
   * @param position the position of the last event written; for an append without events, the
   *     position of the last event in the log
   * @param repeated whether the events had already been recorded, so that this request wrote
   *     nothing
   */
  record Written(List<Long> revisions, long position, boolean repeated) implements AppendResult {
    public Written {
      revisions = List.copyOf(revisions);
    }
  }

  /**
   * Nothing was written because at least one expected revision did not match. All mismatches are
   * listed.
   */
  record Refused(List<Violation> violations) implements AppendResult {
    public Refused {
      violations = List.copyOf(violations);
    }
  }

  /**
   * Nothing was written because the log contains an event that violates the append condition.
   *
   * @param position the position of one such event
   */
  record ConditionFailed(long position) implements AppendResult {}

  /**
   * An expected revision that did not match.
   *
   * @param write the index of the write within the append
   * @param actual the stream's actual last revision, as defined by {@link Page#last}
   */
  record Violation(int write, String stream, ExpectedRevision expected, long actual) {}
}
