package dev.trimaran.events.toolkit.log;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * An atomic write of events to one or more streams.
 *
 * @param writes the writes to the individual streams, in the order in which their events are added
 *     to the log. All expected revisions are checked before any of the events are written
 * @param condition an optional condition that is checked in addition to the expected revisions
 */
public record Append(List<StreamAppend> writes, @Nullable AppendCondition condition) {

  public Append {
    writes = List.copyOf(writes);
  }

  /** Creates an append to a single stream. */
  public static Append to(String stream, ExpectedRevision expected, List<ProposedEvent> events) {
    return new Append(List.of(new StreamAppend(stream, expected, events)), null);
  }

  /**
   * Creates an append that limits a stream to its newest events by setting KurrentDB's {@code
   * $maxCount} metadata. The append is rejected if the stream already has metadata.
   */
  public static Append limit(String stream, int newest) {
    byte[] metadata = ("{\"$maxCount\":" + newest + "}").getBytes(StandardCharsets.UTF_8);
    var event =
        new ProposedEvent(
            UUID.randomUUID(), "$metadata", ContentType.JSON, metadata, new byte[0], List.of());
    return to("$$" + stream, ExpectedRevision.NO_STREAM, List.of(event));
  }
}
