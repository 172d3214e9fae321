package dev.trimaran.events.toolkit.process;

import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.subscription.Backoff;
import dev.trimaran.events.toolkit.subscription.Subscription;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Delivers events to a handler for as long as this instance holds the lease. One thread delivers
 * new events. Another works on the streams that have failed, so that slow failures do not delay the
 * first.
 */
final class HandlerDelivery {

  private static final Duration POLL_TIMEOUT = Duration.ofSeconds(1);

  /** How many events are read for one backlog before the others get a turn. */
  private static final int TURN_EVENTS = 256;

  final HandlerCursor cursor;
  private final HandlerDefinition definition;
  private final EventLog log;
  private final HandlerLoop reader;
  private final HandlerLoop retrier;
  private volatile boolean caughtUp;
  private volatile boolean canceled;

  HandlerDelivery(HandlerDefinition definition, EventLog log, HandlerCursor cursor) {
    this.definition = definition;
    this.log = log;
    this.cursor = cursor;
    this.reader = new HandlerLoop(definition, "events", this::deliverNewEvents);
    this.retrier = new HandlerLoop(definition, "retries", this::deliverBacklog);
  }

  void start() {
    reader.start();
    retrier.start();
  }

  /** Stops both threads. A call that is still running does not count, whatever its result. */
  void cancel() {
    canceled = true;
    cursor.stop();
    reader.cancel();
    retrier.cancel();
  }

  boolean isCurrentThread() {
    return reader.isCurrentThread() || retrier.isCurrentThread();
  }

  boolean isCaughtUp() {
    return caughtUp && reader.failure().isEmpty();
  }

  Optional<Throwable> failure() {
    return reader.failure().or(retrier::failure);
  }

  private void deliverNewEvents() throws InterruptedException {
    Read read = Read.matching(definition.query()).from(cursor.position());
    Page page = new Subscription(log, read, Backoff.NONE).next(POLL_TIMEOUT);
    for (RecordedEvent event : page.events()) {
      caughtUp = false;
      if (!cursor.defer(event) && !deliver(event, 1) && cursor.isFull()) {
        HandlerLoop.LOG.log(Level.ERROR, fullMessage(definition.name()));
      }
    }
    cursor.advance(page.next());
    caughtUp = page.end();
  }

  static String fullMessage(String handler) {
    return ("handler %s has the maximum of %s stuck streams, and waits until one of them recovers:"
            + " fix the cause or skip the failed events")
        .formatted(handler, StuckProcesses.MAX_STUCK);
  }

  private void deliverBacklog() throws InterruptedException {
    HandlerCursor.Turn turn = cursor.awaitTurn();
    Page page = readBacklog(turn);
    if (turn.failed()
        && page.events().stream().noneMatch(event -> event.position() == turn.from())) {
      HandlerLoop.LOG.log(
          Level.WARNING,
          ("handler %s cannot retry the event of %s at position %s: it was removed from the log,"
                  + " or its type is no longer handled")
              .formatted(definition.name(), turn.stream(), turn.from()));
    }
    for (RecordedEvent event : page.events()) {
      if (event.stream().equals(turn.stream()) && event.position() <= turn.last()) {
        boolean first = event.position() == turn.from();
        if ((first && turn.skip()) || !definition.types().contains(event.type())) {
          cursor.passed(event);
        } else if (!deliver(event, first ? turn.attempts() + 1 : 1)) {
          return;
        }
      }
    }
    cursor.advanceBacklog(turn.stream(), Math.min(page.next(), turn.last() + 1));
  }

  /** Returns a page that includes all of the backlog's events before the position {@code next}. */
  private Page readBacklog(HandlerCursor.Turn turn) throws InterruptedException {
    if (!turn.failed() && turn.revision() >= 0) {
      Page page = log.read(Read.stream(turn.stream()).from(turn.revision()).atMost(TURN_EVENTS));
      List<RecordedEvent> events = page.events();
      if (events.isEmpty()
          ? page.end() && page.last() == turn.revision() - 1
          : events.getFirst().revision() == turn.revision()) {
        long next = (page.end() ? turn.last() : events.getLast().position()) + 1;
        return new Page(events, next, page.end(), page.last());
      }
    }
    // A query needs no revision, and still finds the events of a deleted or truncated stream.
    Read read =
        Read.matching(definition.query()).from(turn.from()).atMost(turn.failed() ? 1 : TURN_EVENTS);
    return new Subscription(log, read, Backoff.NONE).next(POLL_TIMEOUT);
  }

  /** Calls the handler, records the result, and returns whether the call succeeded. */
  private boolean deliver(RecordedEvent event, int attempt) throws InterruptedException {
    cursor.beginCall();
    try {
      Throwable failure = call(event, attempt);
      // An interrupt that the application's code has left behind must not stop this thread.
      var unused = Thread.interrupted();
      if (canceled) {
        throw new InterruptedException("the handler has stopped");
      }
      if (failure == null) {
        cursor.succeeded(event);
      } else {
        cursor.failed(event, attempt, failure);
        report(event, attempt, failure);
      }
      return failure == null;
    } finally {
      cursor.endCall();
    }
  }

  private @Nullable Throwable call(RecordedEvent event, int attempt) {
    try {
      definition.call(event, attempt);
      return null;
    } catch (Throwable e) { // A stack overflow on one event must not stop the other streams either.
      return e;
    }
  }

  private void report(RecordedEvent event, int attempt, Throwable failure) {
    boolean again = definition.backoff().again(attempt);
    HandlerLoop.LOG.log(
        !again ? Level.ERROR : attempt == 1 ? Level.WARNING : Level.DEBUG,
        () ->
            "handler %s failed on event %s of %s (%s, attempt %s); the stream is set aside %s"
                .formatted(
                    definition.name(),
                    event.revision(),
                    event.stream(),
                    event.type(),
                    attempt,
                    again ? "and will be retried" : "until you retry or skip the event"),
        failure);
    definition.report(listener -> listener.failed(definition.name(), failure));
  }
}
