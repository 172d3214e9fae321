package dev.trimaran.events.testkit.contract;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendCondition;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.log.StreamAppend;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;

/** Sample events and helper methods for the event log contract tests. */
final class Samples {

  private Samples() {}

  /** Returns a unique name. */
  static String fresh(String kind) {
    return kind + "-" + UUID.randomUUID();
  }

  static ProposedEvent event(String type, String... tags) {
    return new ProposedEvent(
        UUID.randomUUID(),
        type,
        ContentType.JSON,
        "{}".getBytes(UTF_8),
        new byte[0],
        List.of(tags));
  }

  static List<ProposedEvent> events(int count) {
    List<ProposedEvent> events = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      events.add(event("Happened"));
    }
    return events;
  }

  static StreamAppend any(String stream, ProposedEvent... events) {
    return new StreamAppend(stream, ExpectedRevision.ANY, List.of(events));
  }

  static Append all(StreamAppend... writes) {
    return new Append(List.of(writes), null);
  }

  /**
   * Returns an append that is rejected if a matching event was recorded after the given position.
   */
  static Append unless(EventQuery query, long after, StreamAppend... writes) {
    return new Append(List.of(writes), new AppendCondition(query, after));
  }

  /** Returns a query for events that have all of these tags. */
  static EventQuery tagged(String... tags) {
    return new EventQuery(List.of(new EventQuery.Item(List.of(), List.of(tags))));
  }

  /** Executes an append, asserts that it succeeded, and returns the result. */
  static AppendResult.Written written(EventLog log, Append append) {
    AppendResult result = log.append(append);
    assertThat(result).isInstanceOf(AppendResult.Written.class);
    return (AppendResult.Written) result;
  }

  /**
   * Executes an append, asserts that it was rejected because of a wrong expected revision, and
   * returns the mismatches.
   */
  static List<AppendResult.Violation> violations(EventLog log, Append append) {
    AppendResult result = log.append(append);
    assertThat(result).isInstanceOf(AppendResult.Refused.class);
    return ((AppendResult.Refused) result).violations();
  }

  /** Reads all pages. */
  static List<RecordedEvent> readAll(EventLog log, Read first) {
    List<RecordedEvent> events = new ArrayList<>();
    Read read = first;
    while (true) {
      Page page = log.read(read);
      events.addAll(page.events());
      if (page.end()) {
        return events;
      }
      assertThat(page.next()).as("each page must advance the cursor").isNotEqualTo(read.from());
      read = read.from(page.next());
    }
  }

  static List<RecordedEvent> stream(EventLog log, String name) {
    return readAll(log, Read.stream(name).upToDate());
  }

  static List<UUID> ids(ProposedEvent... events) {
    return Arrays.stream(events).map(ProposedEvent::id).toList();
  }

  static List<UUID> ids(List<RecordedEvent> events) {
    return events.stream().map(RecordedEvent::id).toList();
  }

  /** Returns the position of the last event in the log, or -1 if the log is empty. */
  static long lastPosition(EventLog log) {
    return log.read(Read.matching(EventQuery.ALL).backwards().atMost(1).upToDate()).last();
  }
}
