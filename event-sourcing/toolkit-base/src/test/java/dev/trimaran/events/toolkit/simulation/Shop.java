package dev.trimaran.events.toolkit.simulation;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.process.Action;
import dev.trimaran.events.toolkit.process.Input;
import dev.trimaran.events.toolkit.process.LogWorkers;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.projection.Options;
import dev.trimaran.events.toolkit.projection.Projection;
import dev.trimaran.events.toolkit.projection.ProjectionWorkers;
import dev.trimaran.events.toolkit.projection.Projector;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.subscription.Backoff;
import dev.trimaran.events.toolkit.worker.Worker;
import java.time.Duration;
import java.util.List;

/** The simulated application. Each event has a unique number, and each order has a stream. */
final class Shop {
  static final String NAME = "shop";
  static final long LEASE_MS = 1_200;
  static final long PAYMENT_MS = 1_500;

  sealed interface Event {
    String order();

    int number();
  }

  /** Sets the order's deadline. */
  record Billed(String order, int number) implements Event {}

  /** Cancels the deadline. */
  record Paid(String order, int number) implements Event {}

  /** Cancels the deadline too, but only the second definition follows it. */
  record Waived(String order, int number) implements Event {}

  /** Records an input of a process, as both a command and an event. */
  record Noted(String input) {}

  enum Kind {
    HANDLER,
    PROCESS,
    PROJECTION
  }

  static final JsonEvents EVENTS = JsonEvents.of(Event.class, Noted.class);

  private Shop() {}

  static boolean isRejected(String input) {
    return input.endsWith("7");
  }

  static Worker newWorker(Instance instance, Simulation world) {
    List<Class<? extends Event>> types =
        instance.followsWaivers
            ? List.of(Billed.class, Paid.class, Waived.class)
            : List.of(Billed.class, Paid.class);
    EventLog log = world.log.viewOf(instance);
    Duration lease = Duration.ofMillis(LEASE_MS);
    return switch (instance.kind) {
      case HANDLER -> {
        var handler =
            EventStore.over(log, EVENTS)
                .handler(NAME)
                .lease(lease)
                .callTimeout(world.callTimeout)
                .retrying(new Backoff(Duration.ofMillis(100), lease.multipliedBy(2), 5));
        types.forEach(type ->
            handler.on(
                type,
                (event, call) -> {
                  instance.userCode(event.order());
                  world.oracle.handled(event, call.idempotencyKey());
                }));
        yield LogWorkers.of(handler, instance.clock);
      }
      case PROCESS -> {
        var definition = process(instance).lease(lease).callTimeout(world.callTimeout);
        for (var type : types) {
          definition = definition.follows(type, Event::order);
        }
        yield LogWorkers.of(definition, log, EVENTS, instance.clock);
      }
      case PROJECTION -> {
        var projection =
            Projection.named(NAME)
                .callTimeout(world.callTimeout)
                .schema("CREATE TABLE {seen} (arrival INT AUTO_INCREMENT, id VARCHAR, number INT)");
        for (var type : types) {
          projection =
              projection.on(
                  type,
                  (event, db) -> {
                    db.update(
                        "INSERT INTO {seen} (id, number) VALUES (?, ?)",
                        event.order(),
                        event.number());
                    instance.userCode(event.order());
                  });
        }
        var options = new Options(lease, 1 + world.random.nextInt(8), Backoff.NONE);
        var projector =
            Projector.of(
                log, EVENTS, world.database.viewOf(instance), options, instance.clock.wall());
        yield ProjectionWorkers.of(projector, projection, world.partitions, instance.clock);
      }
    };
  }

  private static ProcessDefinition<Integer, Event> process(Instance instance) {
    record Note(String order, String input) {
      Action send() {
        return new Action.Send("notes-" + order, this);
      }
    }
    Decider<Input<Event>, Integer, Action> decider =
        Decider.of(
            0,
            (input, actions) -> {
              Note note =
                  switch (input) {
                    case Input.Happened<Event>(Event event) ->
                        new Note(event.order(), "" + event.number());
                    case Input.Expired<Event>(String order, String name) -> new Note(order, name);
                    case Input.Refused<Event>(Object command, String reason) ->
                        new Note(((Note) command).order(), reason + " rejected");
                  };
              instance.userCode(note.order());
              if (input instanceof Input.Happened<Event>(Event event)) {
                return List.of(
                    note.send(),
                    event instanceof Billed
                        ? new Action.Remind("fine", Duration.ofMillis(PAYMENT_MS))
                        : new Action.Cancel("fine"));
              }
              return List.of(note.send());
            },
            (actions, action) -> actions + 1);
    Decider<Note, Integer, Noted> notes =
        Decider.of(
            0,
            (note, count) -> {
              instance.userCode(note.order());
              if (isRejected(note.input())) {
                throw new IllegalArgumentException(note.input());
              }
              return List.of(new Noted(note.input()));
            },
            (count, noted) -> count + 1);
    return ProcessDefinition.of(NAME, decider).commands(Note.class, notes);
  }
}
