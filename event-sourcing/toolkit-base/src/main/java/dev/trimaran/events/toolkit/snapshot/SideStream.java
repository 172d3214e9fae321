package dev.trimaran.events.toolkit.snapshot;

import dev.trimaran.events.toolkit.limits.Reads;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.log.StreamAppend;
import dev.trimaran.events.toolkit.serialization.PlainJson;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/**
 * A stream of records to which snapshots refer by revision. The records have the type and the
 * stream prefix of snapshots, so that the readers of earlier releases skip them.
 */
record SideStream(EventLog log, String name) {

  /** Records whose revisions are known before they are appended. */
  record Batch(String stream, long last, List<ProposedEvent> events) {
    long nextRevision() {
      return last + 1 + events.size();
    }

    void add(Object data, byte[] metadata) {
      events.add(event(data, metadata));
    }

    StreamAppend write() {
      return new StreamAppend(stream, ExpectedRevision.exactly(last), events);
    }
  }

  Batch newBatch() {
    long last = readNewest().last();
    if (last == Page.NONE) {
      // A deleted stream appears empty, but its revisions continue. Only a write reveals them.
      log.append(
          Append.to(name, ExpectedRevision.NO_STREAM, List.of(event(Map.of(), new byte[0]))));
      last = readNewest().last();
    }
    if (last == Page.NONE || last == Page.ENDED) {
      throw new EventLogException(
          EventLogException.Kind.INVALID, "stream " + name + " was deleted");
    }
    return new Batch(name, last, new ArrayList<>());
  }

  Page readNewest() {
    return log.read(Read.stream(name).upToDate().backwards().atMost(1));
  }

  /** Returns consecutive records, or an empty list if any of them is gone. */
  List<RecordedEvent> read(long first, int count) {
    List<RecordedEvent> found = new ArrayList<>();
    while (found.size() < count) {
      long next = first + found.size();
      Page page = Reads.nonEmpty(log, Read.stream(name).from(next).atMost(count - found.size()));
      if (page.events().isEmpty() || page.events().getFirst().revision() != next) {
        return List.of();
      }
      found.addAll(page.events());
    }
    return found;
  }

  /** Returns null if the data is erased, damaged or of another type. */
  static <T> @Nullable T parse(RecordedEvent event, Class<T> type) {
    try {
      return PlainJson.MAPPER.readValue(event.event().data(), type);
    } catch (JacksonException e) {
      return null;
    }
  }

  private static ProposedEvent event(Object data, byte[] metadata) {
    return new ProposedEvent(
        UUID.randomUUID(),
        StoredSnapshot.TYPE,
        ContentType.JSON,
        PlainJson.MAPPER.writeValueAsBytes(data),
        metadata,
        List.of());
  }
}
