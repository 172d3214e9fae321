package dev.trimaran.apichaos.values;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.process.Action;
import dev.trimaran.events.toolkit.process.Input;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.process.Stuck;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.serialization.SerializationException;
import dev.trimaran.events.toolkit.snapshot.SnapshotPolicy;
import dev.trimaran.events.toolkit.snapshot.Snapshots;
import dev.trimaran.events.toolkit.snapshot.UnusableSnapshotException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/** Passes a value through the toolkit, on a log in memory. */
final class ToolkitPlaces {
  private static final String STREAM = "stream-1";
  private static final JsonEvents TICKS = JsonEvents.of(Tick.class);

  private record Tick() {}

  private ToolkitPlaces() {}

  static Outcome event(Trial trial) {
    var log = new MemoryEventLog();
    return Trial.attempt(
        SerializationException.class,
        () -> append(EventStore.over(log, JsonEvents.of(trial.writerClass())), trial.value),
        () -> {
          EventStore reader = EventStore.over(log, JsonEvents.of(trial.readerClass()));
          return new Outcome.Read(reader.read(STREAM).getFirst());
        });
  }

  private static void append(EventStore store, Object... events) {
    store.append(STREAM, ExpectedRevision.ANY, List.of(events));
  }

  static Outcome snapshot(Trial trial) {
    var log = new MemoryEventLog();
    return Trial.attempt(
        UnusableSnapshotException.class,
        () -> saveSnapshot(log, trial),
        () -> loadState(log, trial, Snapshots.NONE));
  }

  /** The application accepts the snapshot of a truncated stream, whatever has changed. */
  static Outcome onlySnapshot(Trial trial) {
    var log = new MemoryEventLog();
    Class<Object> type = trial.readerClass();
    return Trial.attempt(
        UnusableSnapshotException.class,
        () -> {
          saveSnapshot(log, trial);
          log.truncate(STREAM, 1);
        },
        () ->
            loadState(
                log, trial, Snapshots.NONE.recovering(type, old -> Optional.of(old.as(type)))));
  }

  private static void saveSnapshot(MemoryEventLog log, Trial trial) {
    EventStore store =
        EventStore.over(log, TICKS)
            .keeping(Snapshots.of(trial.writerClass(), SnapshotPolicy.EXPLICIT));
    append(store, new Tick(), new Tick());
    if (!store.snapshot(STREAM, staying(trial.value))) {
      throw new IllegalStateException("no snapshot was saved");
    }
  }

  private static Outcome loadState(MemoryEventLog log, Trial trial, Snapshots recovery) {
    Snapshots snapshots = Snapshots.of(trial.readerClass(), SnapshotPolicy.EXPLICIT).and(recovery);
    Object state =
        EventStore.over(log, TICKS).keeping(snapshots).state(STREAM, staying(trial.other));
    return state == trial.other ? new Outcome.Missed() : new Outcome.Read(state);
  }

  /** Returns a decider whose events always lead to the same object. */
  private static Decider<Object, Object, Tick> staying(Object state) {
    return Decider.of(state, (_, _) -> List.of(), (current, _) -> current);
  }

  /** One worker remembers the value, and its successor rebuilds the process's state. */
  static Outcome step(Trial trial) {
    EventStore store = EventStore.over(new MemoryEventLog(), TICKS);
    List<Stuck> stuck =
        deliverTick(store, trial.writerClass(), _ -> List.of(new Action.Remember(trial.value)));
    if (!stuck.isEmpty()) {
      return new Outcome.Rejected(stuck.getFirst().reason());
    }
    List<Object> seen = new CopyOnWriteArrayList<>();
    stuck =
        deliverTick(
            store,
            trial.readerClass(),
            facts -> {
              seen.addAll(facts);
              return List.of();
            });
    if (!stuck.isEmpty()) {
      return new Outcome.Failed(stuck.getFirst().reason());
    }
    return seen.isEmpty() ? new Outcome.Missed() : new Outcome.Read(seen.getFirst());
  }

  private static List<Stuck> deliverTick(
      EventStore store, Class<?> fact, Function<List<Object>, List<Action>> decide) {
    Decider<Input<Tick>, List<Object>, Action> process =
        Decider.of(
            List.of(),
            (_, facts) -> decide.apply(facts),
            (facts, action) ->
                action instanceof Action.Remember(Object read) ? List.of(read) : facts);
    append(store, new Tick());
    try (var worker =
        store.worker(
            ProcessDefinition.of("process", process)
                .follows(Tick.class, _ -> "1")
                .remembers(fact))) {
      boolean hasAdvanced = true;
      while (hasAdvanced) {
        hasAdvanced = worker.runOnce(Duration.ZERO);
      }
      return worker.stuck();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }
}
