package dev.trimaran.events.toolkit;

import dev.trimaran.base.Checks;
import dev.trimaran.events.toolkit.context.EventContext;
import dev.trimaran.events.toolkit.context.Metadata;
import dev.trimaran.events.toolkit.context.MetadataSource;
import dev.trimaran.events.toolkit.decider.CommandHandler;
import dev.trimaran.events.toolkit.decider.CommandListener;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.decider.Decision;
import dev.trimaran.events.toolkit.decider.PastEvents;
import dev.trimaran.events.toolkit.decider.PastStates;
import dev.trimaran.events.toolkit.decider.Query;
import dev.trimaran.events.toolkit.decider.RetryPolicy;
import dev.trimaran.events.toolkit.decider.StreamDecision;
import dev.trimaran.events.toolkit.decider.StreamState;
import dev.trimaran.events.toolkit.decider.WrongExpectedRevisionException;
import dev.trimaran.events.toolkit.history.HistoryPage;
import dev.trimaran.events.toolkit.history.Paging;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.memory.ManualClock;
import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import dev.trimaran.events.toolkit.process.HandlerBuilder;
import dev.trimaran.events.toolkit.process.HandlerGroup;
import dev.trimaran.events.toolkit.process.HandlerListener;
import dev.trimaran.events.toolkit.process.JobBuilder;
import dev.trimaran.events.toolkit.process.JobFunction;
import dev.trimaran.events.toolkit.process.JobListener;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.process.ProcessListener;
import dev.trimaran.events.toolkit.process.ProcessWorker;
import dev.trimaran.events.toolkit.serialization.EventSerializer;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.snapshot.Snapshots;
import dev.trimaran.events.toolkit.worker.TimeLapse;
import dev.trimaran.events.toolkit.worker.WorkerClock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * An application's view of the event store: an {@link EventLog} whose events are instances of the
 * application's own classes. All methods block, so prefer to call them from virtual threads.
 *
 * <pre>{@code
 * var store = EventStore.over(log, JsonEvents.of(BankEvent.class));
 * store.handle("account-7", account, new Withdraw(50));
 * }</pre>
 */
public final class EventStore implements AutoCloseable {

  private final EventLog log;
  private final EventSerializer events;
  private final CommandHandler handler;

  private final RetryPolicy retries;
  private final Snapshots snapshots;
  private final Extensions extensions;

  private EventStore(
      EventLog log,
      EventSerializer events,
      RetryPolicy retries,
      Snapshots snapshots,
      Extensions extensions) {
    this.log = log;
    this.events = events;
    this.retries = retries;
    this.snapshots = snapshots;
    this.extensions = extensions;
    var commands =
        new CommandHandler(log, extensions.writer(), retries, snapshots)
            .reportingTo(extensions.listeners().commands());
    this.handler = extensions.handlers() == null ? commands.savingOnlyAfterWrites() : commands;
  }

  /**
   * Creates an event store on top of the given log. Closing the store closes its event handlers and
   * then the log.
   */
  public static EventStore over(EventLog log, EventSerializer events) {
    var _ = events.conversions(); // Throws if two classes have the same type name.
    return new EventStore(
        log, events, RetryPolicy.DEFAULT, Snapshots.NONE, Extensions.of(log, events));
  }

  /** Returns a store that uses the same log and retries conflicts according to the given policy. */
  public EventStore retrying(RetryPolicy policy) {
    return new EventStore(log, events, policy, snapshots, extensions);
  }

  /**
   * Returns a store that uses the same log and keeps snapshots of the given state types. A snapshot
   * is a saved copy of a stream's state, so a command only has to read the events that follow the
   * snapshot. The argument replaces this store's snapshot settings; combine several state types
   * with {@link Snapshots#and}.
   */
  public EventStore keeping(Snapshots snapshotConfig) {
    return new EventStore(log, events, retries, snapshotConfig, extensions);
  }

  /** Returns a store whose {@linkplain #worker workers} also report to the given listener. */
  public EventStore reportingTo(ProcessListener listener) {
    return with(extensions.listeners().plusProcesses(listener));
  }

  /**
   * Returns a store whose {@linkplain #handler event handlers} also report to the given listener.
   */
  public EventStore reportingHandlersTo(HandlerListener listener) {
    return with(extensions.listeners().plusHandlers(listener));
  }

  /** Returns a store whose {@linkplain #job jobs} also report to the given listener. */
  public EventStore reportingJobsTo(JobListener listener) {
    return with(extensions.listeners().plusJobs(listener));
  }

  /**
   * Returns a store whose commands, and those of its process managers, are also reported to the
   * given listener.
   */
  public EventStore reportingCommandsTo(CommandListener listener) {
    return with(extensions.listeners().plusCommands(listener));
  }

  /**
   * Returns a store that passes the context of each new event through a function, for example to
   * add the current span of a tracer. The function runs on the thread that writes the event.
   */
  public EventStore withContext(UnaryOperator<EventContext> adjust) {
    return with(
        extensions.withWriter(
            new ContextualEvents(extensions.writer(), adjust, () -> Metadata.NONE)));
  }

  /**
   * Returns a store that adds a source's entries to each new event, for example the user of the
   * current request. The entries of {@link Metadata#current} take precedence. The source is not
   * called for the events of handlers and processes, which inherit the metadata of their cause.
   */
  public EventStore withMetadata(MetadataSource source) {
    return with(
        extensions.withWriter(
            new ContextualEvents(extensions.writer(), UnaryOperator.identity(), source)));
  }

  /**
   * Returns a store with the same serializer, retry policy, metadata sources and {@linkplain
   * #withContext context function} on another log, such as a view that appends in the application's
   * transaction. It uses the same snapshots, but saves one only after a command has appended, so
   * that a read takes no lock. It has no event handlers or jobs, and reports only its commands.
   */
  public EventStore withLog(EventLog other) {
    return new EventStore(other, events, retries, snapshots, extensions.withoutWorkers());
  }

  /**
   * Returns a store whose {@linkplain #worker(ProcessDefinition) workers} and jobs use a test's
   * clock for deadlines. Leases and call timeouts stay in real time. Give the log the same clock,
   * because a deadline counts from the timestamp of an event.
   */
  public EventStore withClock(InstantSource clock) {
    return with(extensions.withClock(new WorkerClock.ForDeadlines(clock)));
  }

  private EventStore with(Extensions.Listeners listeners) {
    return listeners.equals(extensions.listeners())
        ? this
        : with(extensions.withListeners(listeners));
  }

  private EventStore with(Extensions changed) {
    return new EventStore(log, events, retries, snapshots, changed);
  }

  /** Returns the view of the transaction that this thread's calls join, or else the log. */
  private EventLog currentLog() {
    return log instanceof PostgresEventLog postgres ? postgres.current() : log;
  }

  private CommandHandler commands() {
    EventLog current = currentLog();
    return current.equals(log) ? handler : withLog(current).handler;
  }

  /**
   * Handles a command: rebuilds the state from the stream's events, calls the decider, and appends
   * the resulting events to the stream.
   *
   * @throws dev.trimaran.events.toolkit.decider.ConflictException if every attempt conflicted with
   *     a concurrent write
   */
  public <C, S, E> Decision<S, E> handle(String stream, Decider<C, S, E> decider, C command) {
    return commands().handle(stream, decider, command, null);
  }

  /**
   * Handles a command like {@link #handle(String, Decider, Object)}, but idempotently. If a command
   * with the same ID has already written events, the decider is not called again, and the result
   * has the current state and no events.
   */
  public <C, S, E> Decision<S, E> handle(
      String stream, Decider<C, S, E> decider, C command, UUID id) {
    return commands().handle(stream, decider, command, id);
  }

  /**
   * Handles a command with optimistic locking: the stream must still be at the revision that the
   * command's sender has seen. {@link #load} returns that revision, and so does this method. To get
   * the new revision without a check, pass {@link ExpectedRevision#ANY}.
   *
   * @throws WrongExpectedRevisionException if the stream is at another revision. The decider is not
   *     called for such a state, and the command is not retried
   */
  public <C, S, E> StreamDecision<S, E> handle(
      String stream, ExpectedRevision expected, Decider<C, S, E> decider, C command) {
    return commands().handle(stream, expected, decider, command, null);
  }

  /**
   * Like {@link #handle(String, ExpectedRevision, Decider, Object)}, but idempotently. If a command
   * with the same ID has already written events, the call succeeds at any revision, and the result
   * has the current state and revision, and no events.
   */
  public <C, S, E> StreamDecision<S, E> handle(
      String stream, ExpectedRevision expected, Decider<C, S, E> decider, C command, UUID id) {
    return commands().handle(stream, expected, decider, command, id);
  }

  /**
   * Handles a command whose decision depends on all events that match a query, regardless of their
   * stream. Such a set of events is known as a dynamic consistency boundary. The resulting events
   * are appended only if no other matching event has been written since the matching events were
   * read.
   *
   * <p>The decision also sees events that were written before their tag was declared. To find them,
   * the store audits each tagged event once, and stores the result in the log. The audit starts
   * over when the tagged types or the {@linkplain EventSerializer#tagVersion tag version} change.
   * Decisions wait for that pass, but only for ten seconds if the version is 1 and no tag has been
   * found missing. Any other change of the tagging is detected by a sample at the first decision,
   * or later by a review of 100 old events per second. While no tag is missing, new events may be
   * audited a second late.
   *
   * <p>Without permission to store the result, the first decision after each start examines 10,000
   * tagged events and the first 100 of each type. Each further decision examines 1,000 more events,
   * or all events once a tag is missing.
   *
   * @throws IllegalArgumentException if the query has tags, but its classes have no {@linkplain
   *     JsonEvents#tagged tagging function}
   * @throws dev.trimaran.events.toolkit.decider.ConflictException if every attempt conflicted with
   *     a concurrent write
   */
  public <C, S, E> Decision<S, E> decide(Query query, Decider<C, S, E> decider, C command) {
    return decide(boundaryOf(query), decider, command, null);
  }

  /**
   * Handles a command like {@link #decide(Query, Decider, Object)}, but idempotently. If a command
   * with the same ID has already written events that match the query, or has written to the same
   * stream, nothing is written, and the result has the current state and no events.
   *
   * @throws IllegalArgumentException if the command's first event does not match the query, because
   *     a repeated command is recognized by that event
   */
  public <C, S, E> Decision<S, E> decide(
      Query query, Decider<C, S, E> decider, C command, UUID id) {
    EventQuery boundary = boundaryOf(query);
    Decider<C, S, E> recognizable =
        Decider.of(
            decider.initial(),
            (given, state) -> {
              List<E> decided = decider.decide(given, state);
              Checks.argument(
                  decided.isEmpty()
                      || boundary.matches(events.write(id, decided.getFirst(), EventContext.NONE)),
                  "a command with an ID is recognized by its first event, which the query does not"
                      + " match: add that event's tag or class to the query");
              return decided;
            },
            decider::evolve);
    return decide(boundary, recognizable, command, Objects.requireNonNull(id, "id"));
  }

  /** Rejects a query that would find nothing, and so permit everything, for lack of tags. */
  private EventQuery boundaryOf(Query query) {
    if (events instanceof JsonEvents json) {
      query.items().stream()
          .filter(item -> !item.tags().isEmpty())
          .forEach(item -> json.requireTagged(item.types()));
    }
    return query.in(events);
  }

  private <C, S, E> Decision<S, E> decide(
      EventQuery query, Decider<C, S, E> decider, C command, @Nullable UUID id) {
    return commands(query)
        .reportingTo(extensions.listeners().commands())
        .handle(query, decider, command, id);
  }

  private CommandHandler commands(EventQuery query) {
    return new CommandHandler(
        extensions.tags().complete(currentLog(), query), extensions.writer(), retries);
  }

  /**
   * Returns the state on which a {@linkplain #decide(Query, Decider, Object) decision} would rest
   * now.
   */
  public <S, E> S state(Query query, Decider<?, S, E> decider) {
    EventQuery boundary = boundaryOf(query);
    Decider<Query, S, E> reader =
        Decider.of(decider.initial(), (_, _) -> List.of(), decider::evolve);
    return commands(boundary).handle(boundary, reader, query, null).state();
  }

  /**
   * Returns the state of a stream after the event with the given revision. The first revision is 0.
   *
   * @throws IllegalArgumentException if the stream has no such revision
   * @throws IllegalStateException if the necessary events have been truncated
   */
  public <S, E> S stateAt(String stream, Decider<?, S, E> decider, long revision) {
    long last = currentLog().read(Read.stream(stream).upToDate().backwards().atMost(1)).last();
    Checks.argument(
        revision >= 0 && revision <= last && last != Page.ENDED,
        "stream " + stream + " has no revision " + revision);
    return new PastStates(currentLog(), events, snapshots, stream)
        .stateWhile(decider, revision, event -> event.revision() <= revision);
  }

  /**
   * Returns the state of a stream before its first event that was recorded after the given time.
   *
   * @throws IllegalStateException if the necessary events have been truncated
   */
  public <S, E> S stateAt(String stream, Decider<?, S, E> decider, Instant time) {
    return new PastStates(currentLog(), events, snapshots, stream)
        .stateWhile(decider, Page.NONE, event -> !event.created().isAfter(time));
  }

  /**
   * Returns the current state of a stream. The state is computed by passing each of the stream's
   * events to {@link Decider#evolve}.
   */
  public <S, E> S state(String stream, Decider<?, S, E> decider) {
    return commands().state(stream, decider);
  }

  /** Returns the current state of a stream together with its revision, for example as an ETag. */
  public <S, E> StreamState<S> load(String stream, Decider<?, S, E> decider) {
    return commands().load(stream, decider);
  }

  /**
   * Saves a snapshot of the current state of a stream, regardless of the snapshot policy.
   *
   * @return whether a snapshot was saved; false if the stream has no events since its last
   *     snapshot, if snapshots are not configured for the state's type, if the state has more than
   *     32 data subjects, or if saving failed
   */
  public boolean snapshot(String stream, Decider<?, ?, ?> decider) {
    return commands().keep(stream, decider);
  }

  /** Appends events directly, without calling a decider. */
  public AppendResult append(String stream, ExpectedRevision expected, List<?> newEvents) {
    List<ProposedEvent> proposed = new ArrayList<>(newEvents.size());
    UUID id = UUID.randomUUID();
    EventContext context = EventContext.current().begunBy(id);
    for (Object event : newEvents) {
      proposed.add(Metadata.current().addTo(extensions.writer().write(id, event, context)));
      id = UUID.randomUUID();
    }
    return currentLog().append(Append.to(stream, expected, proposed));
  }

  /**
   * Erases a person's events and snapshots; see {@link EventLog#forget}. That includes the events
   * that were stored before their {@linkplain JsonEvents#subject subject} was declared. To find
   * them, this store's first call reads all events of the types that have a subject. Later calls
   * omit the events that were found to name their subject.
   *
   * @return whether the subject had data that was not yet erased
   * @throws IllegalStateException if such events remain, because a Trimaran store has not encrypted
   *     them. Everything else is erased, and the message names their streams
   */
  public boolean forget(String subject) {
    return extensions.erasure().forget(currentLog(), subject);
  }

  /** Returns all events of a stream, oldest first. */
  public List<Object> read(String stream) {
    EventLog current = currentLog();
    List<Object> found = new ArrayList<>();
    Page page;
    long next = 0;
    do {
      page = current.read(Read.stream(stream).upToDate().from(next));
      page.events().forEach(event -> found.addAll(events.read(event)));
      next = page.next();
    } while (!page.end());
    return found;
  }

  /**
   * Returns one page of a stream's events in their current form, with their times and metadata. The
   * cost depends on the page's size, not on the stream's length.
   *
   * <pre>{@code
   * HistoryPage latest = store.history("account-7", Paging.backward(20));
   * }</pre>
   */
  public HistoryPage history(String stream, Paging paging) {
    return new PastEvents(currentLog(), events).of(stream, paging);
  }

  /**
   * Like {@link #history(String, Paging)}, for the events that a {@linkplain #decide(Query,
   * Decider, Object) decision} would see.
   */
  public HistoryPage history(Query query, Paging paging) {
    EventQuery boundary = boundaryOf(query);
    return new PastEvents(extensions.tags().complete(currentLog(), boundary), events)
        .of(boundary, paging);
  }

  /**
   * Creates a worker that runs process managers on the events of this store. The worker does
   * nothing until it is started.
   */
  public <S, E> ProcessWorker<S, E> worker(ProcessDefinition<S, E> processes) {
    return worker(processes, extensions.clock());
  }

  /**
   * Creates a worker like {@link #worker(ProcessDefinition)}, using the given clock for deadlines.
   * Tests can pass a manual clock.
   */
  public <S, E> ProcessWorker<S, E> worker(ProcessDefinition<S, E> processes, InstantSource clock) {
    var worker = new ProcessWorker<>(processes, log, events, handler, clock);
    extensions.listeners().processes().forEach(worker::reportingTo);
    HandlerGroup group = extensions.handlers();
    if (group != null) {
      group.addProcess(worker);
    }
    return worker;
  }

  /**
   * Begins the definition of an event handler, which runs a side effect for each event.
   *
   * @param name identifies the handler's checkpoint in the log, so it must not change between
   *     starts; 1 to 200 letters, digits, dots, hyphens and underscores
   */
  public HandlerBuilder handler(String name) {
    return extensions.groupFor("handler " + name).handler(name, extensions.listeners().handlers());
  }

  /**
   * Begins the definition of a scheduled job, which runs on one instance for each period.
   *
   * @param name identifies the job's state in the log, with the rules of {@link #handler}
   */
  public JobBuilder job(String name, JobFunction function) {
    return extensions
        .groupFor("job " + name)
        .job(name, function, extensions.clock(), extensions.listeners().jobs());
  }

  /**
   * Lets time pass in a test. The clock moves from deadline to deadline, and stays at each until
   * all projections, process managers, handlers and jobs on this store's log object are at rest.
   * With a duration of zero, this method only waits for them. The log must use the same clock, and
   * so must the store that starts the workers; see {@link #withClock} and {@link
   * ManualClock#stamping}.
   *
   * @throws IllegalStateException if a worker stays stuck for three seconds, or the workers are
   *     busy for two minutes at one time. The message has the cause, and the clock stays at that
   *     time
   */
  public void passTime(ManualClock clock, Duration time) throws InterruptedException {
    new TimeLapse(log, clock).pass(time);
  }

  /** Returns the underlying log, which exposes events as bytes. */
  public EventLog log() {
    return log;
  }

  /** Returns the serializer for this store's events. */
  public EventSerializer events() {
    return events;
  }

  /**
   * Closes the event handlers and jobs of this store and of all stores that share its log through
   * the same call of {@link #over}. The log stays open, but no further handlers can be started. The
   * audit of tags stops its work in the background.
   */
  public void closeHandlers() {
    HandlerGroup handlers = extensions.handlers();
    if (handlers != null) {
      handlers.close();
      extensions.tags().close();
    }
  }

  /**
   * Closes the started process managers, the event handlers and then the log. If a handler calls
   * this method, it cannot save its last checkpoint.
   */
  @Override
  public void close() {
    HandlerGroup group = extensions.handlers();
    if (group != null) {
      group.closeProcesses();
    }
    closeHandlers();
    log.close();
  }
}
