package dev.trimaran.events.core.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A command in the event log. Commands are atomic. */
public sealed interface EventCommand {

  /**
   * Appends events to one or more streams.
   *
   * @param created the time on the clock of the node that proposed the command, in milliseconds
   *     since 1970
   * @param writes the parts of the append, each of which targets one stream. Events receive their
   *     positions in list order. A write without events only checks the stream's expected revision.
   *     A stream may appear more than once; every expected revision is checked against the stream's
   *     state before the command
   * @param condition an optional condition that is checked in addition to the expected revisions
   */
  record Append(long created, List<StreamAppend> writes, @Nullable AppendCondition condition)
      implements EventCommand {
    public Append {
      writes = List.copyOf(writes);
    }
  }

  /**
   * Permanently deletes (tombstones) a stream by appending a final event of type {@code
   * $streamDeleted}.
   *
   * @param created the time on the clock of the node that proposed the command, in milliseconds
   *     since 1970
   */
  record Tombstone(long created, String stream, ExpectedRevision expected, EventId id)
      implements EventCommand {}

  /**
   * Records events from another event store under their original revisions and creation times. The
   * command is rejected unless each event's revision exceeds the revision of the previous event in
   * its stream. Revisions may be skipped, because the source may have been scavenged.
   *
   * @param created the time on the clock of the node that proposed the command, in milliseconds
   *     since 1970
   */
  record Import(long created, List<ImportedEvent> events) implements EventCommand {
    public Import {
      events = List.copyOf(events);
    }
  }
}
