package dev.trimaran.events.core.model;

import java.util.List;

/** The result of a command. Every node computes the same result. */
public sealed interface CommandResult {

  /**
   * The command succeeded, either now or in an earlier attempt.
   *
   * @param written the revisions assigned in each stream, in the order in which the command lists
   *     the streams
   * @param position the position of the last event written. If the command has no events, this is
   *     the last position in the log, or -1 if the store is empty
   * @param repeated true if the same events were already recorded, so nothing was written this time
   */
  record Written(List<StreamRevisions> written, long position, boolean repeated)
      implements CommandResult {
    public Written {
      written = List.copyOf(written);
    }
  }

  /**
   * The revisions assigned to one write, which is the part of an append that goes to one stream.
   *
   * @param first the revision of the first event written
   * @param last the revision of the last event written, or the stream's current revision ({@link
   *     StreamState}) if the write had no events
   */
  record StreamRevisions(String stream, long first, long last) {}

  /**
   * Nothing was written because at least one expected revision did not match. {@code violations}
   * lists every mismatch, in command order.
   */
  record Refused(List<Violation> violations) implements CommandResult {
    public Refused {
      violations = List.copyOf(violations);
    }
  }

  /**
   * The append condition failed, because a matching event was recorded after the condition's
   * position.
   *
   * @param position the position of a matching event. If the condition names only types and no
   *     tags, this is the latest matching event
   */
  record ConditionFailed(long position) implements CommandResult {}

  /**
   * An expected revision that did not match.
   *
   * @param index the index of the write within its command
   */
  record Violation(int index, String stream, ExpectedRevision expected, StreamState actual) {}
}
