package dev.trimaran.events.toolkit.process.deadlines;

import dev.trimaran.events.toolkit.context.EventContext;
import dev.trimaran.events.toolkit.limits.StreamMetadata;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.process.checkpoint.WorkerLog;
import dev.trimaran.events.toolkit.process.steps.DerivedIds;
import dev.trimaran.events.toolkit.process.steps.OwnWrites;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.serialization.SerializationException;
import dev.trimaran.events.toolkit.serialization.ValueMapper;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Stores snapshots of a process manager's pending deadlines. See the module's {@code FORMATS.md}.
 *
 * <p>A snapshot is a {@link Start} followed by its {@link Part}s, and summarizes the steps before
 * the start. The writer reads those steps after it has appended the start, whose ID is random. A
 * log that still has the start therefore has the same steps, even after a failover.
 *
 * <p>Two streams take turns, so that an unfinished snapshot does not displace the previous one.
 */
final class DeadlineSnapshots {
  private static final int PARTS_PER_READ = 4;

  record Start() {}

  /**
   * Describes a snapshot.
   *
   * @param from the position of the first step that the snapshot summarizes
   * @param renames the current names of the renamed deadlines
   * @param size the number of deadlines in all parts
   */
  record Header(
      OwnWrites.Write start, long from, Map<String, String> renames, int parts, int size) {
    long before() {
      return start.position();
    }
  }

  record Part(Header header, int index, List<DeadlineTable.Entry> deadlines) {}

  /**
   * One of the two streams.
   *
   * @param last the stream's last revision
   * @param header null unless the stream ends with the last part of a snapshot
   */
  record Slot(String stream, long last, @Nullable Header header) {}

  /** A snapshot that has its start at a revision, and may lack parts. */
  record Draft(String stream, long revision, OwnWrites.Write start) {}

  private static final JsonEvents JSON =
      ValueMapper.ownRecords(Start.class, Part.class)
          .named(Start.class, "TrimaranDeadlinesStart")
          .named(Part.class, "TrimaranDeadlines");

  private final WorkerLog streams;

  DeadlineSnapshots(WorkerLog streams) {
    this.streams = streams;
  }

  /** Returns both slots. The first has the newest snapshot, and the last may be overwritten. */
  List<Slot> slots() {
    Slot first = slot(0);
    Slot second = slot(1);
    return before(first) > before(second) ? List.of(first, second) : List.of(second, first);
  }

  private static long before(Slot slot) {
    return slot.header() == null ? -1 : slot.header().before();
  }

  private Slot slot(int number) {
    String stream = streams.leaseStream() + ":deadlines:" + number;
    try {
      Page page = newest(stream);
      Part part = page.events().isEmpty() ? null : partOf(page.events().getFirst());
      return new Slot(
          stream,
          page.last(),
          part != null && part.index() == part.header().parts() - 1 ? part.header() : null);
    } catch (EventLogException e) {
      if (e.kind() != EventLogException.Kind.DENIED) {
        throw e;
      }
      return new Slot(stream, Page.NONE, null);
    }
  }

  private Page newest(String stream) {
    return streams.firstPage(Read.stream(stream).upToDate().backwards().atMost(1));
  }

  private static @Nullable Part partOf(RecordedEvent event) {
    try {
      List<Object> values = JSON.read(event);
      return !values.isEmpty() && values.getFirst() instanceof Part part ? part : null;
    } catch (SerializationException e) {
      return null; // The steps have everything that a snapshot has.
    }
  }

  /**
   * Returns the next few parts from an index on, or none if the snapshot is damaged or replaced.
   */
  List<Part> read(Slot slot, int index) {
    Header header = Objects.requireNonNull(slot.header());
    long start = slot.last() - header.parts();
    if (start < 0) {
      return List.of();
    }
    long from = index == 0 ? start : start + 1 + index;
    int count = Math.clamp(slot.last() + 1 - from, 1, PARTS_PER_READ);
    List<RecordedEvent> events =
        streams.firstPage(Read.stream(slot.stream()).upToDate().from(from).atMost(count)).events();
    if (index == 0) {
      if (events.isEmpty()
          || !header
              .start()
              .equals(new OwnWrites.Write(events.getFirst().position(), events.getFirst().id()))) {
        return List.of();
      }
      events =
          events.size() > 1
              ? events.subList(1, events.size())
              : streams
                  .firstPage(Read.stream(slot.stream()).upToDate().from(from + 1).atMost(1))
                  .events();
    }
    List<Part> parts = new ArrayList<>();
    for (RecordedEvent event : events) {
      Part part = partOf(event);
      if (part == null || !part.header().equals(header) || part.index() != index + parts.size()) {
        return List.of();
      }
      parts.add(part);
    }
    return parts;
  }

  /** Begins a snapshot. Returns null if another instance has written to the slot. */
  @Nullable Draft begin(Slot slot) {
    UUID id = UUID.randomUUID();
    return append(slot.stream(), slot.last(), JSON.write(id, new Start(), EventContext.NONE))
            instanceof AppendResult.Written written
        ? new Draft(
            slot.stream(),
            written.revisions().getFirst(),
            new OwnWrites.Write(written.position(), id))
        : null;
  }

  /** Truncates a slot before a new start, which also stops the writer of an unfinished snapshot. */
  Slot clear(Slot slot) {
    ProposedEvent start = JSON.write(UUID.randomUUID(), new Start(), EventContext.NONE);
    AppendResult result =
        streams.log().append(Append.to(slot.stream(), ExpectedRevision.ANY, List.of(start)));
    if (!(result instanceof AppendResult.Written written)) {
      return slot; // The stream is permanently deleted.
    }
    long revision = written.revisions().getFirst();
    streams.log().truncate(slot.stream(), revision);
    return new Slot(slot.stream(), revision, null);
  }

  /** Appends a part, idempotently. Returns false if another instance has written to the slot. */
  boolean write(Draft draft, Part part) {
    if (part.index() == 0) {
      limit(draft.stream(), part.header().parts() + 1);
    }
    UUID id = DerivedIds.id(draft.start().id(), "part " + part.index());
    return append(
            draft.stream(),
            draft.revision() + part.index(),
            JSON.write(id, part, EventContext.NONE))
        instanceof AppendResult.Written;
  }

  /** Sets {@code $maxCount}, because PostgreSQL keeps the rows of a truncated stream. */
  private void limit(String stream, int events) {
    Page page = newest(StreamMetadata.PREFIX + stream);
    byte[] stored = page.events().isEmpty() ? new byte[0] : page.events().getFirst().event().data();
    if (StreamMetadata.maxCount(stored) != events) {
      ObjectNode document =
          StreamMetadata.parse(stored) instanceof ObjectNode old
              ? old
              : JSON.mapper().createObjectNode();
      byte[] data = JSON.mapper().writeValueAsBytes(document.put(StreamMetadata.MAX_COUNT, events));
      append(
          StreamMetadata.PREFIX + stream,
          page.last(),
          new ProposedEvent(
              UUID.randomUUID(),
              StreamMetadata.EVENT_TYPE,
              ContentType.JSON,
              data,
              new byte[0],
              List.of()));
    }
  }

  private AppendResult append(String stream, long last, ProposedEvent event) {
    var expected = last == Page.NONE ? ExpectedRevision.NO_STREAM : ExpectedRevision.exactly(last);
    return streams.log().append(Append.to(stream, expected, List.of(event)));
  }
}
