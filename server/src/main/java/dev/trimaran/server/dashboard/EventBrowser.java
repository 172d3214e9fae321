package dev.trimaran.server.dashboard;

import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.events.core.model.StreamMetadata;
import dev.trimaran.events.core.model.StreamNames;
import dev.trimaran.events.core.model.StreamState;
import dev.trimaran.events.node.model.EventReader;
import dev.trimaran.events.node.model.EventWriter;
import dev.trimaran.events.node.model.LinkReader;
import dev.trimaran.events.node.model.LinkReader.Link;
import dev.trimaran.events.node.write.Truncation;
import dev.trimaran.io.SystemRandomness;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * The data browser's routes for the event store. Pages run from the newest event to the oldest.
 * Personal data is shown and searched as it is stored, in encrypted form.
 */
record EventBrowser(StreamRoutes streams) {

  private static final int PAGE_ITEMS = 50;

  /** The maximum number of events or streams that one search request examines. */
  private static final int MAX_EXAMINED_EVENTS = 2_000;

  private static final int MAX_READ_BYTES = 4 << 20;

  /** An event with its position or revision in the stream that is being read. */
  private record Item(long cursor, RecordedEvent event) {}

  /** The result of one read. {@code next} is negative at the start of the stream. */
  private record Batch(List<Item> items, long next) {}

  Map<String, Route> routes() {
    return Map.of(
        "GET /api/data/events", this::list,
        "GET /api/data/event", this::show,
        "GET /api/data/streams", this::listStreams,
        "GET /api/data/stream", new StreamSteps(streams)::show,
        "POST /api/data/stream/delete", this::delete);
  }

  /**
   * Returns a page of the events in {@code stream} (by default all events) whose stream name, type,
   * data or metadata contains the text {@code contains}.
   */
  private Object list(Request request) throws IOException, RejectedRequestException {
    String stream = request.text("stream");
    Predicate<byte[]> contains = ByteText.containing(request.bytes("contains"));
    Map<String, Object> page =
        page(
            read(stream, request),
            event ->
                contains.test(ByteText.utf8(event.stream()))
                    || contains.test(ByteText.utf8(event.type()))
                    || contains.test(event.event().data())
                    || contains.test(event.event().metadata()),
            event -> describe(event, ByteText.MAX_PREVIEW_BYTES));
    if (!stream.isEmpty() && !StreamNames.isSystem(stream)) {
      page.put("stream", describe(streams.reader(), stream));
    }
    return page;
  }

  /** Returns a page of the streams whose names contain {@code contains}, newest first. */
  private Object listStreams(Request request) throws IOException, RejectedRequestException {
    EventReader reader = streams.reader();
    Predicate<byte[]> contains = ByteText.containing(request.bytes("contains"));
    return page(
        read("$streams", request),
        first -> contains.test(ByteText.utf8(first.stream())),
        first -> describe(reader, first.stream()));
  }

  private Batch read(String stream, Request request) throws IOException, RejectedRequestException {
    EventReader reader = streams.reader();
    LinkReader links = streams.store().links();
    long from = request.number("cursor", Long.MAX_VALUE);
    int max = request.text("contains").isEmpty() ? PAGE_ITEMS : MAX_EXAMINED_EVENTS;
    List<Item> items = new ArrayList<>();
    if (links.isLinkStream(stream)) {
      var page = links.readLinks(stream, from, Direction.BACKWARDS, max, MAX_READ_BYTES);
      for (Link link : page.links()) {
        items.add(new Item(link.revision(), link.target()));
      }
      return new Batch(items, page.end() ? -1 : page.next());
    }
    if (stream.isEmpty() || stream.equals(StreamNames.ALL) || links.isIndex(stream)) {
      var page =
          links.isIndex(stream)
              ? links.readIndex(stream, from, Direction.BACKWARDS, max, MAX_READ_BYTES)
              : reader.readAll(from, Direction.BACKWARDS, max, MAX_READ_BYTES);
      page.events().forEach(event -> items.add(new Item(event.position(), event)));
      return new Batch(items, page.end() ? -1 : page.next());
    }
    var page = reader.readStream(stream, from, Direction.BACKWARDS, max, MAX_READ_BYTES);
    page.events().forEach(event -> items.add(new Item(event.revision(), event)));
    return new Batch(items, page.end() ? -1 : page.next());
  }

  private interface Description {
    Object of(RecordedEvent event) throws IOException;
  }

  private static Map<String, Object> page(
      Batch batch, Predicate<RecordedEvent> filter, Description describe) throws IOException {
    List<Item> matches = batch.items().stream().filter(item -> filter.test(item.event())).toList();
    long next = matches.size() > PAGE_ITEMS ? matches.get(PAGE_ITEMS).cursor() : batch.next();
    Map<String, Object> page = new HashMap<>();
    List<Object> items = new ArrayList<>();
    for (Item item : matches.subList(0, Math.min(PAGE_ITEMS, matches.size()))) {
      items.add(describe.of(item.event()));
    }
    page.put("items", items);
    page.put("next", next < 0 ? "" : Long.toString(next));
    return page;
  }

  /** Returns the event at {@code position}, followed by the chain of events that caused it. */
  private Object show(Request request) throws IOException, RejectedRequestException {
    return streams.causes(request, event -> describe(event, ByteText.MAX_VALUE_BYTES));
  }

  static Object describe(RecordedEvent event, int maxBytes) {
    boolean isTombstone = event.revision() == ExpectedRevision.TOMBSTONE;
    return Map.of(
        "position", event.position(),
        "stream", event.stream(),
        "revision", isTombstone ? "" : Long.toString(event.revision()),
        "type", event.type(),
        "id", StreamRoutes.idOf(event),
        "cause", StreamRoutes.causeOf(event),
        "createdMs", event.created(),
        "tags", event.event().tags(),
        "data", ByteText.value(event.event().data(), maxBytes),
        "metadata", ByteText.value(event.event().metadata(), maxBytes));
  }

  private static Object describe(EventReader reader, String stream) throws IOException {
    StreamState state = reader.state(stream);
    StreamMetadata limits = reader.metadata(stream);
    boolean isLive = state.kind() == StreamState.Kind.LIVE;
    return Map.of(
        "name",
        stream,
        "state",
        state.kind().name().toLowerCase(Locale.ROOT),
        "revision",
        isLive ? Long.toString(state.revision()) : "",
        "maxCount",
        limits.maxCount(),
        "maxAgeSeconds",
        limits.maxAgeSeconds(),
        "truncateBefore",
        isLive ? limits.truncateBefore() : 0);
  }

  /** Soft-deletes a stream whose last revision is {@code seen}. Its name can be used again. */
  private Object delete(Request request)
      throws IOException, RejectedRequestException, InterruptedException {
    String stream = request.text("stream");
    if (stream.isEmpty() || StreamNames.isSystem(stream)) {
      throw new RejectedRequestException(
          400, "a stream name is required, and the dashboard does not delete system streams");
    }
    var truncation = new Truncation(streams.reader(), new SystemRandomness());
    EventWriter writer = streams.store().writer();
    var guard =
        new StreamAppend(
            stream, new ExpectedRevision.Exactly(request.number("seen", 0)), List.of());
    CompletableFuture<CommandResult> result =
        CompletableFuture.supplyAsync(
            () -> {
              try {
                return truncation.write(
                    writer, guard, StreamMetadata.DELETED, System.currentTimeMillis());
              } catch (IOException e) {
                throw new UncheckedIOException(e);
              }
            },
            Thread::startVirtualThread);
    if (Request.await(result) instanceof CommandResult.Written) {
      return Map.of("said", "The stream is deleted.");
    }
    StreamState state = streams.reader().state(stream);
    if (state.kind() != StreamState.Kind.LIVE) {
      throw missingStream();
    }
    String revision = Long.toString(state.revision());
    return new Conflict(
        "nothing was deleted, because the stream has new events, up to revision " + revision,
        Map.of("seen", revision));
  }

  private static RejectedRequestException missingStream() {
    return new RejectedRequestException(
        404, "nothing was deleted: the stream does not exist or is already deleted");
  }
}
