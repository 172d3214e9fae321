package dev.trimaran.events.toolkit.decider;

import dev.trimaran.events.toolkit.context.EventContext;
import dev.trimaran.events.toolkit.context.Metadata;
import dev.trimaran.events.toolkit.limits.EventIds;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.serialization.EventSerializer;
import dev.trimaran.events.toolkit.snapshot.SnapshotStore;
import dev.trimaran.events.toolkit.snapshot.Snapshots;
import dev.trimaran.events.toolkit.worker.contention.CommandTurn;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Executes commands with optimistic concurrency control. A command's <em>scope</em> is the set of
 * events that the decision depends on: either one stream, or all events that match a query. The
 * handler rebuilds the state from those events, calls the decider, and appends the result. If
 * another writer has added an event to the scope since it was read, the handler retries.
 *
 * <p>A command can have an id, from which the ids of its events are derived. If the command is
 * resent with the same id, the handler finds the first event that the command produced and does not
 * call the decider again.
 */
public final class CommandHandler {

  private final EventLog log;
  private final EventSerializer events;
  private final RetryPolicy retries;
  private final SnapshotStore snapshots;
  private final Mode mode;

  /** The fenced log is null unless the commands are those of a process manager. */
  private record Mode(
      boolean savesAfterReads, @Nullable EventLog fenced, List<CommandListener> listeners) {}

  /** Creates a handler that does not use snapshots. */
  public CommandHandler(EventLog log, EventSerializer events, RetryPolicy retries) {
    this(log, events, retries, Snapshots.NONE);
  }

  public CommandHandler(
      EventLog log, EventSerializer events, RetryPolicy retries, Snapshots snapshots) {
    this(log, events, retries, new SnapshotStore(log, snapshots), new Mode(true, null, List.of()));
  }

  private CommandHandler(
      EventLog log,
      EventSerializer events,
      RetryPolicy retries,
      SnapshotStore snapshots,
      Mode mode) {
    this.log = log;
    this.events = events;
    this.retries = retries;
    this.snapshots = snapshots;
    this.mode = mode;
  }

  /** Returns a handler that saves a due snapshot only after a command has appended events. */
  public CommandHandler savingOnlyAfterWrites() {
    return new CommandHandler(
        log, events, retries, snapshots, new Mode(false, mode.fenced(), mode.listeners()));
  }

  /**
   * Returns a handler for the commands of a process manager, which are appended through its fenced
   * view of the log. The ID of such a command is used on one stream only, so the IDs of its events
   * are exactly those of {@link EventIds#of}.
   *
   * @hidden for the toolkit's own packages
   */
  public CommandHandler forProcesses(EventLog fenced) {
    return new CommandHandler(
        log,
        events,
        retries,
        snapshots,
        new Mode(mode.savesAfterReads(), fenced, mode.listeners()));
  }

  /** Returns a handler that reports each command to the given listeners. */
  public CommandHandler reportingTo(List<CommandListener> listeners) {
    return new CommandHandler(
        log,
        events,
        retries,
        snapshots,
        new Mode(mode.savesAfterReads(), mode.fenced(), listeners));
  }

  private void saveAfterRead(Fold<?, ?> fold) {
    if (mode.savesAfterReads()) {
      fold.saveSnapshotIfDue();
    }
  }

  /**
   * Handles a command using the events of one stream, and appends the resulting events to that
   * stream.
   *
   * @param id the command's id, or null if the command will never be resent
   * @throws ConflictException if every attempt conflicted with a concurrent write
   */
  public <C, S, E> Decision<S, E> handle(
      String stream, Decider<C, S, E> decider, C command, @Nullable UUID id) {
    return withoutRevision(handle(stream, ExpectedRevision.ANY, decider, command, id));
  }

  /**
   * Handles a command on a stream that must be at the expected revision, unless the command has
   * already written its events.
   *
   * @throws WrongExpectedRevisionException if the stream is at another revision
   */
  public <C, S, E> StreamDecision<S, E> handle(
      String stream,
      ExpectedRevision expected,
      Decider<C, S, E> decider,
      C command,
      @Nullable UUID id) {
    return decide(new Scope.Stream(stream), expected, decider, command, id);
  }

  /**
   * Handles a command using the events of all streams that match a query.
   *
   * @param id the command's id, or null if the command will never be resent
   * @throws ConflictException if every attempt conflicted with a concurrent write
   */
  public <C, S, E> Decision<S, E> handle(
      EventQuery query, Decider<C, S, E> decider, C command, @Nullable UUID id) {
    return withoutRevision(
        decide(new Scope.Boundary(query), ExpectedRevision.ANY, decider, command, id));
  }

  private static <S, E> Decision<S, E> withoutRevision(StreamDecision<S, E> decision) {
    return new Decision<>(decision.events(), decision.state(), decision.position());
  }

  /** The result's revision is meaningless if the scope is a query. */
  private <C, S, E> StreamDecision<S, E> decide(
      Scope scope,
      ExpectedRevision expected,
      Decider<C, S, E> decider,
      C command,
      @Nullable UUID id) {
    var meter = new CommandMeter(mode.listeners(), command);
    Fold<S, E> fold = fold(scope, decider);
    try (var turn = new CommandTurn(log, scope.read().selection())) {
      return decide(fold, expected, decider, command, id, turn, meter);
    } catch (ConflictException | WrongExpectedRevisionException e) {
      meter.ended(CommandReport.Outcome.CONFLICT);
      throw e;
    } finally {
      meter.report(fold.eventsRead());
    }
  }

  private <C, S, E> StreamDecision<S, E> decide(
      Fold<S, E> fold,
      ExpectedRevision expected,
      Decider<C, S, E> decider,
      C command,
      @Nullable UUID id,
      CommandTurn turn,
      CommandMeter meter) {
    Scope scope = fold.scope();
    UUID firstEventId = id == null ? null : EventIds.of(id, 0);
    for (int attempt = 1; attempt <= retries.attempts(); attempt++) {
      boolean isDuplicate = fold.catchUp(firstEventId);
      // The long first read precedes the turn, so that it delays no other command.
      if (!isDuplicate && turn.isNeeded()) {
        turn.take();
        isDuplicate = fold.catchUp(firstEventId);
      }
      if (isDuplicate) {
        return unchanged(fold, meter, CommandReport.Outcome.REPEATED);
      }
      require(expected, scope, fold.last());
      Decision<S, E> decision = tryDecide(fold, decider, command, meter);
      if (decision.events().isEmpty()) {
        return unchanged(fold, meter, CommandReport.Outcome.UNCHANGED);
      }
      AppendResult result =
          Objects.requireNonNullElse(mode.fenced(), log)
              .append(scope.append(proposed(scope, decision.events(), id), fold.last()));
      if (id != null && isRepeated(result)) {
        // The log knows the command although the scope did not, for example after a deletion.
        fold.catchUp(firstEventId);
        return unchanged(fold, meter, CommandReport.Outcome.REPEATED);
      }
      if (result instanceof AppendResult.Written(var revisions, long position, _)) {
        meter.ended(CommandReport.Outcome.ACCEPTED);
        fold.saveSnapshotIfDue();
        return new StreamDecision<>(
            decision.events(), decision.state(), position, revisions.getLast());
      }
      meter.conflicted();
      if (expected instanceof ExpectedRevision.Exactly
          || expected instanceof ExpectedRevision.NoStream) {
        // The other writer has won, unless it was sending the same command.
        if (fold.catchUp(firstEventId)) {
          return unchanged(fold, meter, CommandReport.Outcome.REPEATED);
        }
        require(expected, scope, fold.last());
      }
      boolean hasWaited = turn.take();
      if (!hasWaited) {
        LockSupport.parkNanos(retries.pause(attempt, ThreadLocalRandom.current()).toNanos());
      }
    }
    throw new ConflictException(scope.toString(), retries.attempts());
  }

  /** Evolves before the append, so that an event never reaches the log if evolve throws for it. */
  private <C, S, E> Decision<S, E> tryDecide(
      Fold<S, E> fold, Decider<C, S, E> decider, C command, CommandMeter meter) {
    StateGuard guard = fold.guard();
    S state = fold.state();
    List<E> newEvents;
    try {
      newEvents = decider.decide(command, state);
    } catch (RuntimeException rejection) {
      guard.check();
      // A process manager wraps the exceptions of its deciders.
      meter.deciderThrew(mode.fenced() == null ? rejection : rejection.getCause());
      // A stream that rejects every command, such as a closed account, needs a snapshot too.
      saveAfterRead(fold);
      throw rejection;
    }
    try {
      for (E event : newEvents) {
        state = decider.evolve(state, event);
      }
    } finally {
      guard.check();
    }
    return new Decision<>(newEvents, state, fold.position());
  }

  /** A write at any revision is refused only for a known event ID, or a stream that has ended. */
  private static boolean isRepeated(AppendResult result) {
    return switch (result) {
      case AppendResult.Written written -> written.repeated();
      case AppendResult.Refused(var violations) ->
          violations.stream()
              .anyMatch(each ->
                  each.expected() instanceof ExpectedRevision.Any && each.actual() != Page.ENDED);
      case AppendResult.ConditionFailed _ -> false;
    };
  }

  private <S, E> StreamDecision<S, E> unchanged(
      Fold<S, E> fold, CommandMeter meter, CommandReport.Outcome outcome) {
    meter.ended(outcome);
    saveAfterRead(fold);
    return new StreamDecision<>(List.of(), fold.state(), fold.position(), fold.last());
  }

  private static void require(ExpectedRevision expected, Scope scope, long actual) {
    boolean matches =
        switch (expected) {
          case ExpectedRevision.Any() -> true;
          case ExpectedRevision.NoStream() -> actual == Page.NONE;
          case ExpectedRevision.StreamExists() -> actual != Page.NONE;
          case ExpectedRevision.Exactly(long revision) -> actual == revision;
        };
    if (!matches) {
      throw new WrongExpectedRevisionException(scope, expected, actual);
    }
  }

  private <S, E> Fold<S, E> fold(Scope scope, Decider<?, S, E> decider) {
    return new Fold<>(log, events, decider, scope, snapshots);
  }

  /** Returns the current state of a stream. */
  public <S, E> S state(String stream, Decider<?, S, E> decider) {
    return load(stream, decider).state();
  }

  /** Returns the current state of a stream, with its revision. */
  public <S, E> StreamState<S> load(String stream, Decider<?, S, E> decider) {
    Fold<S, E> fold = fold(new Scope.Stream(stream), decider);
    fold.catchUp(null);
    saveAfterRead(fold);
    return new StreamState<>(fold.state(), fold.last());
  }

  /**
   * Saves a snapshot of the current state of a stream.
   *
   * @return whether a snapshot was saved
   */
  public boolean keep(String stream, Decider<?, ?, ?> decider) {
    for (int attempt = 0; attempt < RetryPolicy.DEFAULT.attempts(); attempt++) {
      Fold<?, ?> fold = fold(new Scope.Stream(stream), decider);
      fold.catchUp(null);
      boolean saved = fold.saveSnapshot();
      // A concurrent snapshot may be older than the truncation that the caller intends.
      if (saved || !fold.isSuperseded()) {
        return saved;
      }
    }
    return false;
  }

  private List<ProposedEvent> proposed(Scope scope, List<?> newEvents, @Nullable UUID command) {
    List<UUID> ids = new ArrayList<>(newEvents.size());
    for (int i = 0; i < newEvents.size(); i++) {
      ids.add(command == null ? UUID.randomUUID() : EventIds.of(command, i));
    }
    if (command != null && mode.fenced() == null) {
      String stream =
          scope.streamOf(() -> events.write(command, newEvents.getFirst(), EventContext.NONE));
      ids.replaceAll(id -> EventIds.inStream(id, stream));
    }
    EventContext context = EventContext.current().begunBy(ids.getFirst());
    List<ProposedEvent> proposed = new ArrayList<>(newEvents.size());
    for (int i = 0; i < newEvents.size(); i++) {
      proposed.add(Metadata.current().addTo(events.write(ids.get(i), newEvents.get(i), context)));
    }
    return proposed;
  }
}
