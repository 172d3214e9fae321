package dev.trimaran.operations.importer.events;

import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.events.client.log.AppendEventsResponse;
import dev.trimaran.events.client.log.AwaitEventsRequest;
import dev.trimaran.events.client.log.ContentType;
import dev.trimaran.events.client.log.EventLogGrpc;
import dev.trimaran.events.client.log.EventQuery;
import dev.trimaran.events.client.log.ImportEventsRequest;
import dev.trimaran.events.client.log.ProposedEvent;
import dev.trimaran.events.client.log.ReadEventsRequest;
import dev.trimaran.events.client.log.ReadEventsResponse;
import dev.trimaran.events.client.log.RecordedEvent;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;

/** The target of an import that preserves positions. Positions start at 0, as in the toolkit. */
final class PositionedTarget {

  /** The stream of the events that fill the positions at which the source has no event. */
  static final String GAPS = "$import-gaps";

  private final StoreClient store;

  PositionedTarget(StoreClient store) {
    this.store = store;
  }

  /** The revision is the position, so the target rejects a filler that it already has. */
  static RecordedEvent filler(long position, long created) {
    return RecordedEvent.newBuilder()
        .setPosition(position)
        .setStream(GAPS)
        .setRevision(position)
        .setCreated(created)
        .setEvent(
            ProposedEvent.newBuilder()
                .setId(LogEvent.bytes(new UUID(0, position + 1)))
                .setType("$importGap")
                .setContentType(ContentType.BINARY))
        .build();
  }

  /** Returns the position of the next event. */
  long end() {
    return matching(Long.MAX_VALUE).getLast() + 1;
  }

  /** Waits until the log is not empty, or until the timeout has elapsed. */
  void awaitFirstEvent(Duration timeout) {
    // Each wait is short, because it must end within the timeout of a request.
    int stepMs = 100;
    var request = AwaitEventsRequest.newBuilder().setApplied(1).setTimeoutMs(stepMs).build();
    for (long waitedMs = 0; waitedMs < timeout.toMillis(); waitedMs += stepMs) {
      if (call(stub -> stub.awaitEvents(request)).getApplied() > 0) {
        return;
      }
    }
  }

  /** Reads all kinds of events, but without their tags, which KurrentDB's protocol omits. */
  PositionPage read(long from) {
    return PositionPage.of(
        store.readAllAfter(from == 0 ? LogPosition.START : LogPosition.of(from)).stream()
            .map(read ->
                read.content().toBuilder().setPosition(read.position().commit() - 1).build())
            .toList(),
        Long.MAX_VALUE);
  }

  /** Reads events with their tags, but no system events. */
  PositionPage readWithTags(long from) {
    ReadEventsResponse page = matching(from);
    return new PositionPage(page.getEventsList(), page.getNext());
  }

  private ReadEventsResponse matching(long from) {
    var request =
        ReadEventsRequest.newBuilder()
            .setMatching(EventQuery.getDefaultInstance())
            .setFrom(from)
            .setLatest(true)
            .build();
    return call(stub -> stub.readEvents(request));
  }

  /**
   * Writes events with consecutive positions atomically.
   *
   * @return false if the target already has one of their revisions, as after a lost response, or if
   *     the events have received other positions
   */
  boolean write(List<RecordedEvent> batch) {
    var request = ImportEventsRequest.newBuilder().addAllEvents(batch).build();
    AppendEventsResponse response = call(stub -> stub.importEvents(request));
    return response.hasWritten()
        && response.getWritten().getPosition() == batch.getLast().getPosition();
  }

  private <T> T call(Function<EventLogGrpc.EventLogBlockingStub, T> request) {
    return store.call(
        channel -> request.apply(store.withTimeout(EventLogGrpc.newBlockingStub(channel))));
  }

  /** Returns the error for a target that cannot become a copy of the source. */
  static TrimaranException diverged(String reason) {
    return TrimaranException.wrongState(
        "TARGET_NOT_EMPTY",
        "the target is neither empty nor a partial copy of the source, so positions cannot be preserved: "
            + reason,
        "import into an empty event store; until the import is complete, do not write to it,"
            + " scavenge it, or change its users or persistent subscriptions");
  }
}
