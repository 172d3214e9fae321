package dev.trimaran.events.embedded;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.process.Action;
import dev.trimaran.events.toolkit.process.Input;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.projection.Options;
import dev.trimaran.events.toolkit.projection.Projection;
import dev.trimaran.events.toolkit.projection.Projector;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.subscription.Backoff;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** A common interface to a projection, a process manager or an event handler. */
record ContractWorker(Supplier<Optional<? extends Throwable>> failure, Runnable close) {
  static final String NAME = "contract";
  static final Duration LEASE = Duration.ofMillis(300);

  enum Kind {
    HANDLER,
    PROCESS,
    PROJECTION
  }

  /** The first letter of an event's text names its stream and its process. */
  sealed interface Event {
    String text();

    default String key() {
      return text().substring(0, 1);
    }
  }

  record Old(String text) implements Event {}

  record Added(String text) implements Event {}

  static final JsonEvents EVENTS = JsonEvents.of(Event.class);

  /** A worker's definition. An event's text is recorded if {@code code} returns normally. */
  record Definition(
      Class<? extends Event> type, Consumer<String> code, @Nullable Duration callTimeout) {}

  static ContractWorker start(
      Kind kind, Definition definition, EventLog log, DataSource database, List<String> handled) {
    var store = EventStore.over(log, EVENTS);
    Duration timeout = definition.callTimeout();
    Consumer<Event> code =
        event -> {
          definition.code().accept(event.text());
          handled.add(event.text());
        };
    return switch (kind) {
      case HANDLER -> {
        var handler =
            store
                .handler(NAME)
                .lease(LEASE)
                .retrying(Backoff.NONE)
                .on(definition.type(), (event, call) -> code.accept(event));
        var worker = (timeout == null ? handler : handler.callTimeout(timeout)).start();
        yield new ContractWorker(worker::failure, worker::close);
      }
      case PROCESS -> {
        Decider<Input<Event>, Integer, Action> decider =
            Decider.of(
                0,
                (input, state) -> {
                  code.accept(((Input.Happened<Event>) input).event());
                  return List.of();
                },
                (state, action) -> state);
        var process =
            ProcessDefinition.of(NAME, decider).lease(LEASE).follows(definition.type(), Event::key);
        var worker = store.worker(timeout == null ? process : process.callTimeout(timeout)).start();
        yield new ContractWorker(worker::failure, worker::close);
      }
      case PROJECTION -> {
        var projection =
            Projection.named(NAME)
                .independentStreams()
                .schema(
                    "CREATE TABLE {handled} (arrival INT GENERATED ALWAYS AS IDENTITY, id VARCHAR)")
                .on(
                    definition.type(),
                    (event, db) -> {
                      db.update("INSERT INTO {handled} (id) VALUES (?)", event.text());
                      definition.code().accept(event.text());
                    });
        var options = Options.DEFAULT.withLease(LEASE).withPoison(Backoff.NONE);
        var worker =
            Projector.of(log, EVENTS, database, options, InstantSource.system())
                .async(timeout == null ? projection : projection.callTimeout(timeout));
        yield new ContractWorker(worker::failure, worker::close);
      }
    };
  }

  String problem() {
    return failure.get().map(Throwable::getMessage).orElse("");
  }
}
