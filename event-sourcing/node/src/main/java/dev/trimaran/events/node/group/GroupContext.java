package dev.trimaran.events.node.group;

import dev.trimaran.base.port.Clock;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.events.core.model.ContentType;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.events.node.budget.CallMemory;
import dev.trimaran.events.node.model.ClusterView;
import dev.trimaran.events.node.model.EventReader;
import dev.trimaran.events.node.model.EventWriter;
import dev.trimaran.events.node.model.LinkReader;
import dev.trimaran.events.node.model.ReadBarrier;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/**
 * The dependencies of consumer groups.
 *
 * @param eventBytes the maximum size of an event in bytes
 * @param stop stops the node if a group fails with an internal error
 */
public record GroupContext(
    EventReader reader,
    LinkReader links,
    EventWriter writer,
    ReadBarrier barrier,
    ClusterView cluster,
    Clock clock,
    Randomness randomness,
    int eventBytes,
    Consumer<Throwable> stop,
    CallMemory memory) {

  /**
   * Returns an expected revision that matches the stream's current revision. A write that uses it
   * fails if another node writes to the stream first.
   */
  ExpectedRevision expected(String stream) throws IOException {
    long revision = reader.state(stream).revision();
    return revision < 0 ? ExpectedRevision.NO_STREAM : ExpectedRevision.exactly(revision);
  }

  ProposedEvent json(String type, byte[] data, byte[] metadata) {
    return new ProposedEvent(
        EventId.random(randomness), type, ContentType.JSON, data, metadata, List.of());
  }

  EventCommand.Append append(List<StreamAppend> writes) {
    return new EventCommand.Append(clock.currentTimeMillis(), writes, null);
  }

  /** Returns the time on a monotonic clock, in milliseconds. */
  long now() {
    return clock.nanoTime() / 1_000_000;
  }
}
