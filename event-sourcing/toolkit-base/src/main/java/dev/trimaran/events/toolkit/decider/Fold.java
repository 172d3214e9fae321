package dev.trimaran.events.toolkit.decider;

import dev.trimaran.events.toolkit.limits.EventIds;
import dev.trimaran.events.toolkit.limits.Reads;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.KnownEvent;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.serialization.EventSerializer;
import dev.trimaran.events.toolkit.snapshot.Snapshot;
import dev.trimaran.events.toolkit.snapshot.SnapshotSession;
import dev.trimaran.events.toolkit.snapshot.SnapshotStore;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Builds a decider's state by applying, in order, the events of a {@link Scope}: one stream, or all
 * events that match a query. Each call to {@link #catchUp} reads only the events that were added
 * since the previous call.
 */
final class Fold<S, E> {

  private final EventLog log;
  private final Replay<S, E> replay;
  private final Scope scope;
  private final S initial;
  private S state;
  private long next;
  private long last = Page.NONE;
  private long position = -1;

  /** The last event in the state. Null before the first event, or if the scope is a query. */
  private @Nullable KnownEvent lastKnownEvent;

  private final SnapshotStore snapshots;

  /** Null if the scope is a query. */
  private final @Nullable SnapshotSession<S> session;

  /** Whether the command is known not to be in the snapshot, so that a retry need not search it. */
  private boolean hasSearchedSnapshot;

  /** Whether the state comes from a snapshot whose last event directly precedes the stream. */
  private boolean lacksSnapshotEvent;

  /** Whether the search for the command was slow, and a new snapshot would make it fast. */
  private boolean lacksIndex;

  private boolean found;
  private long eventsRead;
  private long bytesRead;

  Fold(
      EventLog log,
      EventSerializer events,
      Decider<?, S, E> decider,
      Scope scope,
      SnapshotStore snapshots) {
    this.log = log;
    this.replay = new Replay<>(events, decider, scope);
    this.scope = scope;
    this.initial = decider.initial();
    this.state = initial;
    this.snapshots = snapshots;
    this.session =
        scope instanceof Scope.Stream(String name)
            ? new SnapshotSession<>(snapshots, events, name, state)
            : null;
  }

  /**
   * Reads new events and applies them to the state.
   *
   * @param id the same ID in every call
   * @return whether the scope contains an event with the given id
   */
  boolean catchUp(@Nullable UUID id) {
    found = false;
    last = new StateGuard(initial, initial).around(() -> applyNewEvents(id));
    if (last == Page.ENDED) {
      throw new EventLogException(
          EventLogException.Kind.INVALID,
          scope + " was permanently deleted: use a different stream name");
    }
    if (!found && id != null && session != null && !hasSearchedSnapshot) {
      found = session.includes(id);
      hasSearchedSnapshot = !found;
      lacksIndex = session.lacksIndex();
    }
    return found;
  }

  /** Returns the scope's {@link Page#last}. */
  private long applyNewEvents(@Nullable UUID id) {
    Page page;
    do {
      page = read();
      for (RecordedEvent event : page.events()) {
        apply(event);
        found |= id != null && EventIds.isSame(event.id(), id);
      }
      next = page.next();
    } while (!page.end());
    return page.last();
  }

  /**
   * Reads the next page of events. A stream may be deleted and rewritten between any two reads. To
   * detect this, the read starts at the last event that was applied and verifies that this event
   * still exists.
   */
  private Page read() {
    if (session == null) {
      return log.read(scope.read().from(next));
    }
    KnownEvent anchor = lastKnownEvent;
    if (anchor == null) {
      return restart(session.start());
    }
    Page page = log.read(scope.read().from(anchor.revision()));
    if (page.events().isEmpty() || !anchor.is(page.events().getFirst())) {
      return restart(session.start());
    }
    if (page.events().size() == 1 && !page.end()) { // a large event can fill a whole page
      page = Reads.nonEmpty(log, scope.read().from(page.next()));
      if (page.events().isEmpty() || page.events().getFirst().revision() != anchor.revision() + 1) {
        return restart(session.start());
      }
    }
    return from(anchor.revision() + 1, page);
  }

  /** Discards the state, and returns the first events to apply after the given start. */
  private Page restart(SnapshotSession.Start<S> start) {
    state = start.state();
    lastKnownEvent = null;
    position = -1;
    hasSearchedSnapshot = false;
    found = false;
    lacksSnapshotEvent = false;
    Snapshot<S> stored = start.snapshot();
    if (stored != null) {
      lastKnownEvent = new KnownEvent(stored.revision(), stored.event());
      position = stored.position();
      List<RecordedEvent> first = start.page().events();
      lacksSnapshotEvent = !first.isEmpty() && first.getFirst().revision() == stored.revision() + 1;
    }
    return from(start.next(), start.page());
  }

  private static Page from(long revision, Page page) {
    List<RecordedEvent> all = page.events();
    return all.isEmpty() || all.getFirst().revision() >= revision
        ? page
        : new Page(all.subList(1, all.size()), page.next(), page.end(), page.last());
  }

  private void apply(RecordedEvent event) {
    state = replay.apply(state, event);
    position = event.position();
    if (session != null) {
      lastKnownEvent = KnownEvent.of(event);
      session.applied(event);
    }
    eventsRead++;
    bytesRead += event.event().data().length;
  }

  /** Saves a snapshot if the policy calls for one, given the events and bytes that were read. */
  void saveSnapshotIfDue() {
    // A snapshot without its last event depends on the stream's metadata, and the loss of one more
    // event would leave a gap.
    if (lacksSnapshotEvent || lacksIndex || snapshots.isDue(state, eventsRead, bytesRead)) {
      save(false);
    }
  }

  /**
   * Saves a snapshot and returns whether it was saved. Nothing is saved if no event has been read
   * since the last snapshot, unless that snapshot was recovered.
   */
  boolean saveSnapshot() {
    return save(true);
  }

  private boolean save(boolean isRequested) {
    KnownEvent event = lastKnownEvent;
    return event != null && session != null && session.save(state, event, position, isRequested);
  }

  /** Returns whether a snapshot has been saved since this fold started. */
  boolean isSuperseded() {
    return session != null && session.isSuperseded();
  }

  /** Records the state, so that a change by the decider is detected. */
  StateGuard guard() {
    return new StateGuard(initial, state);
  }

  Scope scope() {
    return scope;
  }

  long eventsRead() {
    return eventsRead;
  }

  S state() {
    return state;
  }

  /** Returns the last revision or position, as defined by {@link Page#last}. */
  long last() {
    return last;
  }

  /** Returns the position of the last event applied to the state, or -1 if there is none. */
  long position() {
    return position;
  }
}
