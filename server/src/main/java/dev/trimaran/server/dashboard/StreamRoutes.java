package dev.trimaran.server.dashboard;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.codec.Digests;
import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.ContentType;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.events.core.model.StreamNames;
import dev.trimaran.events.node.group.GroupException;
import dev.trimaran.events.node.group.GroupInfo;
import dev.trimaran.events.node.group.GroupKey;
import dev.trimaran.events.node.model.EventReader;
import dev.trimaran.events.node.model.ReadMeter;
import dev.trimaran.server.events.EventServer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * The dashboard's routes for reading and appending events. Personal data is shown as it is stored,
 * in encrypted form.
 */
record StreamRoutes(EventServer.Parts store) {

  private static final int MAX_PAGE_EVENTS = 30;
  private static final int MAX_PAGE_BYTES = 4 << 20;

  /**
   * The maximum number of events to scan when looking for the event that caused another event. A
   * scan is needed because {@code $causationId} contains an event ID, and event IDs are not
   * indexed.
   */
  private static final int MAX_SEARCHED_EVENTS = 20_000;

  private static final int MAX_CAUSES = 10;

  /**
   * Returns a page of events from one stream, or from {@code $all} (all streams). Reading goes
   * backward, starting at the revision or position given by the request's {@code from} parameter.
   */
  Object read(Request request) throws IOException, RejectedRequestException {
    String stream = request.text("stream");
    long from = request.number("from", Long.MAX_VALUE);
    List<RecordedEvent> events =
        stream.isEmpty() || stream.equals(StreamNames.ALL)
            ? reader().readAll(from, Direction.BACKWARDS, MAX_PAGE_EVENTS, MAX_PAGE_BYTES).events()
            : reader()
                .readStream(stream, from, Direction.BACKWARDS, MAX_PAGE_EVENTS, MAX_PAGE_BYTES)
                .events();
    return events.stream().map(StreamRoutes::describe).toList();
  }

  /** Describes each event of a chain at once, so that only one page of events is in memory. */
  List<Object> causes(Request request, Function<RecordedEvent, Object> describe)
      throws IOException, RejectedRequestException {
    long position = request.number("position", 0);
    List<Object> chain = new ArrayList<>();
    String causeId = "";
    long next = position;
    do {
      long before = ReadMeter.usedBytes();
      var page =
          reader().readAll(next, Direction.BACKWARDS, chain.isEmpty() ? 1 : 1_000, MAX_PAGE_BYTES);
      long pageBytes = ReadMeter.usedBytes() - before;
      for (RecordedEvent event : page.events()) {
        boolean isNext =
            chain.isEmpty() ? event.position() == position : idOf(event).equalsIgnoreCase(causeId);
        if (isNext && chain.size() <= MAX_CAUSES) {
          chain.add(describe.apply(event));
          causeId = causeOf(event);
        }
      }
      next = page.end() ? -1 : page.next();
      ReadMeter.release(pageBytes);
    } while (!causeId.isEmpty()
        && next >= 0
        && position - next < MAX_SEARCHED_EVENTS
        && chain.size() <= MAX_CAUSES);
    if (chain.isEmpty()) {
      throw new RejectedRequestException(404, "there is no event at position " + position);
    }
    return chain;
  }

  EventReader reader() {
    return store.reader();
  }

  static String idOf(RecordedEvent event) {
    return new UUID(event.event().id().high(), event.event().id().low()).toString();
  }

  static String causeOf(RecordedEvent event) {
    return ByteText.counted(JsonFields.ofEvent(event.event().metadata(), "$causationId"));
  }

  private static Object describe(RecordedEvent event) {
    return Map.of(
        "position", event.position(),
        "stream", event.stream(),
        "revision", event.revision(),
        "type", event.type(),
        "id", idOf(event),
        "cause", causeOf(event),
        "createdMs", event.created(),
        "data", Request.toDisplayText(event.event().data()),
        "metadata", Request.toDisplayText(event.event().metadata()));
  }

  /**
   * Appends an event. Its ID follows from its content and from the {@code form} that the page has
   * opened, so the store recognizes a request that is repeated after a lost response.
   */
  Object append(Request request) throws RejectedRequestException, InterruptedException {
    String stream = request.text("stream");
    String type = request.text("type");
    if (stream.isBlank() || type.isBlank() || StreamNames.isSystem(stream, type)) {
      throw new RejectedRequestException(
          400, "a stream name and an event type are required, and neither may start with $");
    }
    byte[] data = request.text("data").getBytes(UTF_8);
    if (!JsonFields.isJson(data)) {
      throw new RejectedRequestException(
          400, "the data is not JSON; enter a JSON value such as {\"total\": 12}");
    }
    String form = request.text("form");
    String identity = String.join("\0", form, stream, type, Digests.sha256Hex(data));
    UUID id = form.isEmpty() ? UUID.randomUUID() : UUID.nameUUIDFromBytes(identity.getBytes(UTF_8));
    var event =
        new ProposedEvent(
            new EventId(id.getMostSignificantBits(), id.getLeastSignificantBits()),
            type,
            ContentType.JSON,
            data,
            new byte[0],
            List.of());
    var write = new StreamAppend(stream, ExpectedRevision.ANY, List.of(event));
    var command = new EventCommand.Append(System.currentTimeMillis(), List.of(write), null);
    try {
      if (Request.await(store.writer().write(command)) instanceof CommandResult.Written written) {
        String outcome =
            written.repeated() ? "Already appended at revision " : "Appended at revision ";
        return Map.of("said", outcome + written.written().getFirst().last() + ".");
      }
    } catch (IllegalArgumentException exceedsLimit) {
      throw new RejectedRequestException(400, String.valueOf(exceedsLimit.getMessage()));
    }
    throw new RejectedRequestException(
        409, "the stream was permanently deleted; choose another name");
  }

  /** Redelivers the parked (dead-lettered) messages of a consumer group. */
  Object replay(Request request) throws RejectedRequestException {
    try {
      var key = new GroupKey(request.text("stream"), request.text("group"));
      store.groups().replayParked(key, Long.MAX_VALUE);
      return Map.of("said", "The parked messages are being redelivered.");
    } catch (GroupException e) {
      throw new RejectedRequestException(409, String.valueOf(e.getMessage()));
    }
  }

  /**
   * Returns the persistent subscriptions. The result is empty on followers, because only the leader
   * tracks persistent subscriptions.
   */
  Optional<List<Object>> groups() throws InterruptedException {
    List<Object> all = new ArrayList<>();
    try {
      for (CompletableFuture<GroupInfo> each : store.groups().list(null)) {
        GroupInfo info = Request.await(each);
        all.add(
            Map.of(
                "stream", info.definition().key().stream(),
                "group", info.definition().key().name(),
                "consumers", info.consumers().size(),
                "inFlight", info.statistics().inFlight(),
                "lag", Math.max(0, info.last() - info.statistics().settled()),
                "parked", info.statistics().parked()));
      }
    } catch (GroupException | RejectedRequestException e) {
      return Optional.empty();
    }
    return Optional.of(all);
  }
}
