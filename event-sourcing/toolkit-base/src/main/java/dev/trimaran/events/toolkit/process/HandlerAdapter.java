package dev.trimaran.events.toolkit.process;

import dev.trimaran.events.toolkit.limits.Reads;
import dev.trimaran.events.toolkit.log.KnownEvent;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.process.checkpoint.ProcessProgress;
import dev.trimaran.events.toolkit.process.checkpoint.WorkerLog;
import dev.trimaran.events.toolkit.worker.CallMonitor;
import dev.trimaran.events.toolkit.worker.EventPayload;
import dev.trimaran.events.toolkit.worker.Worker;
import dev.trimaran.events.toolkit.worker.WorkerClock;
import dev.trimaran.events.toolkit.worker.contention.CallThrottle;
import dev.trimaran.events.toolkit.worker.core.Item;
import dev.trimaran.events.toolkit.worker.core.Result;
import dev.trimaran.events.toolkit.worker.core.StoredBacklog;
import dev.trimaran.events.toolkit.worker.core.Task;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Runs an event handler on a {@link Worker}. Its keys are the streams. */
final class HandlerAdapter extends LogAdapter {
  private static final System.Logger LOG = System.getLogger(HandlerWorker.class.getName());
  private static final Result.Called HANDLED = new Result.Called(List.of(), 0);

  /** How many events are read for one backlog before the others get a turn. */
  private static final int TURN_EVENTS = 256;

  private final HandlerDefinition definition;
  private final CallThrottle throttle;

  HandlerAdapter(HandlerDefinition definition, WorkerClock clock, long restoredEvents) {
    super(
        definition.streams(),
        definition.settings(),
        definition.startingPoint(),
        restoredEvents,
        clock,
        definition.listeners());
    this.definition = definition;
    this.throttle =
        new CallThrottle(definition.settings().concurrency(), clock::nowMs, this::warnOfPool);
  }

  private void warnOfPool(int limit) {
    LOG.log(
        Level.WARNING,
        label()
            + " has timed out waiting for a pooled connection, and temporarily lowers its concurrency to "
            + limit
            + ": enlarge the pool, or set a concurrency below the pool's size");
  }

  @Override
  public boolean declaresSubjects() {
    return !definition.events().subjectTypes().isEmpty();
  }

  @Override
  public System.Logger logger() {
    return LOG;
  }

  @Override
  LogSession newSession() {
    return new Deliveries();
  }

  /**
   * Returns the position before which, according to the log, this definition's events are handled.
   */
  long storedHandledBefore() {
    List<RecordedEvent> stored = streams.lease().events();
    if (stored.isEmpty()) {
      return 0;
    }
    ProcessProgress progress =
        lease.withDetails(WorkerLog.decode(stored.getFirst(), ProcessProgress.class));
    List<String> types = settings().types();
    long before = firstEvent(types, progress.position());
    for (var missed : Objects.requireNonNull(progress.details()).missed().entrySet()) {
      if (types.contains(missed.getKey())) {
        before = Math.min(before, firstEvent(List.of(missed.getKey()), missed.getValue()));
      }
    }
    return WorkerLog.backlogs(progress, streams.state()).stream()
        .mapToLong(StoredBacklog::position)
        .reduce(before, Math::min);
  }

  private long firstEvent(List<String> types, long from) {
    Page page = streams.firstPage(Reads.ofTypes(types).from(from).atMost(1));
    return page.events().isEmpty() ? page.last() + 1 : page.events().getFirst().position();
  }

  private final class Deliveries extends LogSession {

    Deliveries() {
      super(HandlerAdapter.this);
    }

    @Override
    void route(RecordedEvent event, CallMonitor monitor, List<Item> items) {
      items.add(EventPayload.itemOf(event));
    }

    @Override
    public Result.OfCall call(Task.Call call, CallMonitor monitor) {
      return throttle.run(
          () -> callOnce(call, monitor),
          result -> result instanceof Result.Threw threw ? threw.cause() : null);
    }

    private Result.OfCall callOnce(Task.Call call, CallMonitor monitor) {
      RecordedEvent event = monitor.held().current(EventPayload.eventOf(call.item()));
      try {
        monitor.begin(event.stream(), event.position());
        return monitor.run(() -> {
          definition.call(event, call.attempt());
          return HANDLED;
        });
      } catch (
          Throwable e) { // A stack overflow on one event must not stop the other streams either.
        return monitor.threw(e);
      }
    }

    @Override
    public Result.Fetched fetchBacklog(Task.FetchBacklog fetch, CallMonitor monitor) {
      StoredBacklog backlog = fetch.backlog();
      Page page = readBacklog(fetch, monitor);
      if (backlog.reason() != null
          && page.events().stream().noneMatch(event -> event.position() == backlog.position())) {
        LOG.log(
            Level.WARNING,
            label()
                + " cannot retry the event of "
                + backlog.key()
                + " at position "
                + backlog.position()
                + ": it was removed from the log, or this definition does not handle its type");
      }
      long from = backlog.position() + (fetch.skip() ? 1 : 0);
      List<Item> items = new ArrayList<>();
      for (RecordedEvent event : page.events()) {
        if (event.stream().equals(backlog.key())
            && event.position() >= from
            && event.position() <= fetch.last()
            && types.contains(event.type())) {
          route(event, monitor, items);
        }
      }
      return monitor.fetched(items, page);
    }

    /**
     * Returns a page that includes all of the backlog's events before the position {@code next}.
     */
    private Page readBacklog(Task.FetchBacklog fetch, CallMonitor monitor) {
      StoredBacklog backlog = fetch.backlog();
      if (fetch.previous() instanceof EventPayload(RecordedEvent previous)) {
        Page page =
            log()
                .read(
                    Read.stream(backlog.key())
                        .upToDate()
                        .from(previous.revision())
                        .atMost(TURN_EVENTS));
        List<RecordedEvent> events = page.events();
        if (!events.isEmpty()
            && KnownEvent.of(previous).is(events.getFirst())
            && (page.end() || events.getLast().position() >= backlog.position())) {
          verify();
          return new Page(
              events,
              (page.end() ? fetch.last() : events.getLast().position()) + 1,
              page.end(),
              page.last());
        }
      }
      // A query needs no revision, and still finds the events of a deleted or truncated stream.
      return backlogReader.read(fetch, backlog.position(), monitor).page();
    }
  }
}
