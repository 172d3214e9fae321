package dev.trimaran.events.node.log;

import dev.trimaran.base.Checks;
import dev.trimaran.events.client.log.ReadEventsRequest;
import dev.trimaran.events.client.log.ReadEventsResponse;
import dev.trimaran.events.core.append.CommandLimits;
import dev.trimaran.events.core.group.EventSizes;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.EventQuery;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.core.model.StreamState;
import dev.trimaran.events.node.api.call.ReadPermission;
import dev.trimaran.events.node.budget.Claim;
import dev.trimaran.events.node.model.EventReader;
import dev.trimaran.events.node.model.QueryReader;
import io.grpc.Context;
import java.io.IOException;
import java.util.List;

/** Reads the events of a stream or a query, one page at a time. Reads may block on disk I/O. */
final class PageReads {

  private static final int MAX_EVENTS = 4096;

  /** The protobuf objects of an event in a response. */
  private static final long MESSAGE_BYTES = 200;

  /**
   * The maximum total size of data and metadata in a page. An event that exceeds this size is still
   * returned, in a page of its own.
   */
  private static final int PAGE_BYTES = 1 << 20;

  private static final long TOMBSTONED = Long.MAX_VALUE;

  private final EventLogContext context;
  private final long incarnation;

  PageReads(EventLogContext context, long incarnation) {
    this.incarnation = incarnation;
    this.context = context;
  }

  /** Reads a page into a claim, and reserves a send buffer for it. */
  ReadEventsResponse read(ReadEventsRequest request, Claim claim)
      throws IOException, InterruptedException {
    Checks.argument(request.getFrom() >= 0, "the start of a read must not be negative");
    int events = request.getMaxEvents() == 0 ? MAX_EVENTS : request.getMaxEvents();
    Checks.argument(
        events > 0 && events <= MAX_EVENTS, "the page size must be between 1 and 4,096 events");
    ReadEventsResponse.Builder page =
        switch (request.getSelectionCase()) {
          case STREAM -> stream(request, events, claim);
          case MATCHING -> matching(request, events, claim);
          case SELECTION_NOT_SET ->
              throw new IllegalArgumentException("a read must specify a stream or a query");
        };
    ReadEventsResponse response =
        page.setApplied(context.reader().nextPosition()).setIncarnation(incarnation).build();
    context.memory().awaitReply(response.getSerializedSize());
    return response;
  }

  private static long heapBytes(List<RecordedEvent> events) {
    return EventSizes.of(events) + MESSAGE_BYTES * events.size();
  }

  private static Direction direction(ReadEventsRequest request) {
    return request.getBackwards() ? Direction.BACKWARDS : Direction.FORWARDS;
  }

  private ReadEventsResponse.Builder stream(ReadEventsRequest request, int events, Claim claim)
      throws IOException, InterruptedException {
    EventReader.StreamPage page =
        claim.read(
            PAGE_BYTES,
            bytes ->
                context
                    .reader()
                    .readStream(
                        request.getStream(), request.getFrom(), direction(request), events, bytes),
            found -> heapBytes(found.events()),
            Context.current()::isCancelled);
    boolean beyondFirst = page.end() && request.getBackwards();
    return ReadEventsResponse.newBuilder()
        .addAllEvents(page.events().stream().map(EventMessages::recorded).toList())
        .setNext(beyondFirst ? -1 : page.next())
        .setEnd(page.end())
        .setLast(last(page.state()));
  }

  /**
   * Reads a page of query results. Events that the caller may not read are omitted, and the next
   * page starts after them.
   */
  private ReadEventsResponse.Builder matching(ReadEventsRequest request, int events, Claim claim)
      throws IOException, InterruptedException {
    EventQuery query = EventMessages.query(request.getMatching());
    CommandLimits.query(query);
    QueryReader.MatchPage page =
        claim.read(
            PAGE_BYTES,
            bytes ->
                context
                    .queries()
                    .readMatching(query, request.getFrom(), direction(request), events, bytes),
            found -> heapBytes(found.events()),
            Context.current()::isCancelled);
    ReadPermission readPermission = ReadPermission.KEY.get();
    ReadEventsResponse.Builder response = ReadEventsResponse.newBuilder();
    for (RecordedEvent event : page.events()) {
      if (readPermission.allows(event.stream())) {
        response.addEvents(EventMessages.recorded(event));
      }
    }
    return response.setNext(page.next()).setEnd(page.end()).setLast(page.last());
  }

  /**
   * Returns the number that represents a stream's state in responses: normally its last revision.
   */
  static long last(StreamState state) {
    return switch (state.kind()) {
      case LIVE -> state.revision();
      case ABSENT, SOFT_DELETED -> -1;
      case TOMBSTONED -> TOMBSTONED;
    };
  }
}
