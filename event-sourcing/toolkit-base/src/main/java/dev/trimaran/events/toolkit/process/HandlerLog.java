package dev.trimaran.events.toolkit.process;

import dev.trimaran.base.Checks;
import dev.trimaran.events.toolkit.context.EventContext;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.log.StreamAppend;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Reads and writes the streams of one event handler. See the module's {@code FORMATS.md}. */
final class HandlerLog {

  /**
   * The large part of a checkpoint. It has its own stream, so that lease renewals need not repeat
   * it.
   *
   * @param types the event types that the handler reads
   * @param stuck the streams whose next event has failed
   * @param resuming the streams that were stuck and still have events to catch up on
   */
  record State(List<String> types, List<Stuck> stuck, List<Stuck> resuming) {

    /** Returns the position of the first unhandled event, given that of the first unread event. */
    long handledBefore(long unread) {
      return Stream.concat(stuck.stream(), resuming.stream())
          .mapToLong(Stuck::position)
          .reduce(unread, Math::min);
    }
  }

  /**
   * An operator's request. It names the failed event's position, so executing it twice is harmless.
   */
  record Request(String stream, long position, boolean skip) {}

  record Registration(String name) {}

  /** The prefix of all streams, and the name of the stream that lists the handlers. */
  private static final String PREFIX = "handler:";

  private static final int MAX_COUNTED_LAG = 1_000;
  private static final int MAX_REQUESTS = 10 * StuckProcesses.MAX_STUCK;

  private static final JsonEvents JSON =
      JsonEvents.of(State.class, Request.class, Registration.class)
          .named(State.class, "TrimaranHandlerState")
          .named(Request.class, "TrimaranHandlerRequest")
          .named(Registration.class, "TrimaranHandlerRegistration");

  private final EventLog log;
  private final String name;
  private final String stateStream;
  private final String requestStream;

  HandlerLog(EventLog log, String name) {
    this.log = log;
    this.name = checkName(name);
    this.stateStream = PREFIX + name + ":state";
    this.requestStream = PREFIX + name + ":requests";
  }

  static String checkName(String name) {
    Checks.argument(
        name.matches("[\\p{L}\\p{N}_.$-]{1,200}"),
        "the handler name \""
            + name
            + "\" is invalid: use 1 to 200 letters, digits, dots, hyphens and underscores");
    return name;
  }

  static EventQuery query(List<String> types) {
    return new EventQuery(List.of(new EventQuery.Item(types, List.of())));
  }

  static List<String> names(EventLog log) {
    List<String> names = new ArrayList<>();
    read(log, PREFIX, 0, value -> names.add(((Registration) value).name()));
    return names.stream().distinct().sorted().toList();
  }

  String leaseStream() {
    return PREFIX + name;
  }

  /** Creates the handler's streams, other than that of the lease, unless they exist. */
  void register(List<String> types) {
    if (newest(stateStream).isEmpty()) {
      log.append(Append.limit(stateStream, 1));
      log.append(Append.limit(requestStream, MAX_REQUESTS));
      log.append(
          new Append(
              List.of(
                  write(
                      stateStream,
                      ExpectedRevision.NO_STREAM,
                      new State(types, List.of(), List.of())),
                  write(PREFIX, ExpectedRevision.ANY, new Registration(name))),
              null));
    }
  }

  /** Returns the position after the last event of the log. */
  long end() {
    return log.read(Read.matching(EventQuery.ALL).upToDate().backwards().atMost(1)).last() + 1;
  }

  State state() {
    return newest(stateStream)
        .map(event -> (State) JSON.read(event).getFirst())
        .orElseGet(() -> new State(List.of(), List.of(), List.of()));
  }

  /** Returns a write that must be appended together with the lease, which fences it. */
  StreamAppend stateWrite(State state) {
    return write(stateStream, ExpectedRevision.ANY, state);
  }

  void request(Request request) {
    log.append(new Append(List.of(write(requestStream, ExpectedRevision.ANY, request)), null));
  }

  /** Reads the requests from a revision on, and returns the revision to continue from. */
  long readRequests(long from, Consumer<Request> consumer) {
    return read(log, requestStream, from, value -> consumer.accept((Request) value));
  }

  Optional<HandlerStatus> status() {
    return newest(leaseStream())
        .map(event -> {
          ProcessProgress progress = WorkerLease.progressOf(event);
          State state = state();
          return new HandlerStatus(
              name,
              !progress.owner().isEmpty(),
              event.created(),
              progress.position(),
              unread(query(state.types()), progress.position()) + state.resuming().size(),
              state.stuck());
        });
  }

  /** Returns the part of the {@linkplain HandlerStatus#lag lag} from a position on. */
  long unread(EventQuery query, long position) {
    Page page = firstPage(Read.matching(query).from(position).atMost(MAX_COUNTED_LAG));
    return page.events().size() + (page.end() ? 0 : Math.max(0, page.last() + 1 - page.next()));
  }

  /** Returns the position before which all events are handled, according to the checkpoint. */
  long handledBefore() {
    // The state is read second, so that it has every stream that got stuck before this position.
    long position =
        newest(leaseStream()).map(event -> WorkerLease.progressOf(event).position()).orElse(0L);
    State state = state();
    Page page = firstPage(Read.matching(query(state.types())).from(position).atMost(1));
    long unread = page.events().isEmpty() ? page.last() + 1 : page.events().getFirst().position();
    return state.handledBefore(unread);
  }

  private Page firstPage(Read read) {
    Page page = log.read(read);
    while (page.events().isEmpty() && !page.end()) {
      page = log.read(read.from(page.next()));
    }
    return page;
  }

  private Optional<RecordedEvent> newest(String stream) {
    return firstPage(Read.stream(stream).upToDate().backwards().atMost(1)).events().stream()
        .findFirst();
  }

  private static StreamAppend write(String stream, ExpectedRevision expected, Object value) {
    return new StreamAppend(
        stream, expected, List.of(JSON.write(UUID.randomUUID(), value, EventContext.NONE)));
  }

  private static long read(EventLog log, String stream, long from, Consumer<Object> consumer) {
    Page page;
    long next = from;
    do {
      page = log.read(Read.stream(stream).upToDate().from(next));
      page.events().forEach(event -> JSON.read(event).forEach(consumer));
      next = page.next();
    } while (!page.end());
    return next;
  }
}
