package dev.trimaran.events.core.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A command in the event log. Commands are atomic. */
public sealed interface EventCommand {

  /**
   * Appends events to one or more streams.
   *
   * @param created the time on the proposer's clock, in milliseconds since 1970
   * @param writes the writes, in the order in which their events are assigned positions. A write
   *     without events is a guard, which only checks its expected revision. A stream may appear
   *     more than once; every expected revision is checked against the state before the command
   * @param condition an optional condition that is checked in addition to the expected revisions
   */
  record Append(long created, List<StreamAppend> writes, @Nullable AppendCondition condition)
      implements EventCommand {
    public Append {
      writes = List.copyOf(writes);
    }
  }

  /**
   * Tombstones a stream by appending a final event of type {@code $streamDeleted}.
   *
   * @param created the time on the proposer's clock, in milliseconds since 1970
   */
  record Tombstone(long created, String stream, ExpectedRevision expected, EventId id)
      implements EventCommand {}
}
