package dev.trimaran.events.toolkit.released;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.memory.ManualClock;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.process.Action;
import dev.trimaran.events.toolkit.process.Input;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.serialization.SerializationException;
import dev.trimaran.events.toolkit.snapshot.SnapshotPolicy;
import dev.trimaran.events.toolkit.snapshot.Snapshots;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * The places in which the toolkit stores an application's value. {@link #main} fills them with the
 * classes of the release that is on the class path.
 */
enum ValuePlace {
  EVENT {
    @Override
    boolean write(EventStore store, String name, Object value) {
      try {
        store.append("event-" + name, ExpectedRevision.ANY, List.of(value));
        return true;
      } catch (SerializationException e) {
        return false;
      }
    }

    @Override
    List<Object> read(EventStore store, String name, Object sample) {
      return store.read("event-" + name);
    }
  },

  /** The only copy of the state of a truncated stream. */
  SNAPSHOT {
    @Override
    boolean write(EventStore store, String name, Object value) {
      store.append("state-" + name, ExpectedRevision.ANY, List.of(new Tick(""), new Tick("")));
      return keeping(store, value)
          .snapshot("state-" + name, Decider.of(value, (c, s) -> List.of(), (s, e) -> s));
    }

    @Override
    List<Object> read(EventStore store, String name, Object sample) {
      store.log().truncate("state-" + name, 1);
      Decider<Object, Object, Object> withoutEvents =
          Decider.of(sample, (command, state) -> List.of(), (state, event) -> "replayed");
      return List.of(keeping(store, sample).state("state-" + name, withoutEvents));
    }
  },

  /** A command and a fact, which a new worker reads when the next event arrives. */
  PROCESS {
    @Override
    boolean write(EventStore store, String name, Object value) {
      List<Action> actions = List.of(new Action.Remember(value), new Action.Send("sent", value));
      return runProcess(store, name, value, actions, 0).size() >= 2;
    }

    @Override
    List<Object> read(EventStore store, String name, Object sample) {
      return runProcess(store, name, sample, List.of(), 1);
    }
  };

  record Tick(@JsonProperty("process") String process) {}

  /** Returns false if the value is rejected. */
  abstract boolean write(EventStore store, String name, Object value);

  /** Returns each copy of the value that was stored. */
  abstract List<Object> read(EventStore store, String name, Object sample);

  static JsonEvents events(Object value) {
    return JsonEvents.of(Tick.class, value.getClass());
  }

  private static EventStore keeping(EventStore store, Object state) {
    return store.keeping(Snapshots.of(state.getClass(), SnapshotPolicy.everyEvents(100)));
  }

  /** Delivers one event, and returns the values that the process's state and its commands see. */
  private static List<Object> runProcess(
      EventStore store, String name, Object sample, List<Action> actions, int day) {
    List<Object> seen = new ArrayList<>();
    Decider<Input<Tick>, Integer, Action> process =
        Decider.of(
            0,
            (input, state) -> actions,
            (state, action) -> {
              seen.add(
                  action instanceof Action.Send send
                      ? send.command()
                      : ((Action.Remember) action).fact());
              return state;
            });
    var definition =
        ProcessDefinition.of(name, process)
            .follows(Tick.class, tick -> tick.process().equals(name) ? "1" : null)
            .remembers(sample.getClass())
            .commands(sample.getClass(), Decider.of(0, (c, s) -> List.of(), (s, e) -> s));
    store.append("ticks", ExpectedRevision.ANY, List.of(new Tick(name)));
    var clock = new ManualClock(Instant.parse("2026-01-01T00:00:00Z").plus(Duration.ofDays(day)));
    try (var worker = store.worker(definition, clock)) {
      while (worker.runOnce(Duration.ZERO)) {}
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
    return seen;
  }

  /** Writes {@code values.jsonl} and the list of accepted values into a directory. */
  public static void main(String[] directory) throws Exception {
    var log = new MemoryEventLog();
    List<String> accepted = new ArrayList<>();
    ValueSamples.ALL.forEach((name, value) -> {
      for (ValuePlace place : values()) {
        if (place.write(EventStore.over(log, events(value)), name, value)) {
          accepted.add(place + "," + name);
        }
      }
    });
    Files.write(Path.of(directory[0], "values.jsonl"), ReleasedData.lines(log));
    Files.write(Path.of(directory[0], "values.csv"), accepted);
  }
}
