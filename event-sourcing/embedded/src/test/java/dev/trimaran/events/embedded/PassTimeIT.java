package dev.trimaran.events.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.Checks;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.memory.ManualClock;
import dev.trimaran.events.toolkit.process.Action;
import dev.trimaran.events.toolkit.process.Input;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.projection.Handler;
import dev.trimaran.events.toolkit.projection.Projection;
import dev.trimaran.events.toolkit.projection.Projector;
import dev.trimaran.events.toolkit.projection.RunningProjection;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@link EventStore#passTime} with every kind of worker on every kind of log. */
@ParameterizedClass
@EnumSource(
    value = LogKind.class,
    names = {"MEMORY", "EMBEDDED", "POSTGRES"})
class PassTimeIT {

  sealed interface Event {
    String customer();
  }

  record Subscribed(String customer) implements Event {}

  record Invoiced(String customer) implements Event {}

  record Paid(String customer) implements Event {}

  record Invoice(String customer) {}

  private static final Instant START = Instant.parse("2027-01-01T00:00:00Z");
  private static final Duration MONTH = Duration.ofDays(30);
  private static final JsonEvents EVENTS = JsonEvents.of(Event.class);

  /** The next deadline depends on the handler's event, which depends on the previous deadline. */
  private static final ProcessDefinition<Integer, Event> RENEWAL =
      ProcessDefinition.<Integer, Event>of(
              "renewal",
              Decider.of(
                  0,
                  (input, _) ->
                      List.of(
                          input instanceof Input.Expired<Event>(String id, _)
                              ? new Action.Send(id, new Invoice(id))
                              : new Action.Remind("renew", MONTH)),
                  (state, _) -> state))
          .follows(Subscribed.class, Event::customer)
          .follows(Paid.class, Event::customer)
          .commands(
              Invoice.class,
              Decider.<Invoice, Integer, Event>of(
                  0,
                  (command, _) -> List.of(new Invoiced(command.customer())),
                  (state, _) -> state));

  private final LogFixture fixture;
  private final ManualClock clock = new ManualClock(START);
  private final EventStore store;

  PassTimeIT(LogKind kind) throws Exception {
    fixture = new LogFixture(kind);
    store = fixture.closing(EventStore.over(fixture.newLog(clock), EVENTS).withClock(clock));
    append(new Subscribed("ann"));
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  private void append(Event event) {
    store.append(event.customer(), ExpectedRevision.ANY, List.of(event));
  }

  private RunningProjection project(Handler<Event> handler, boolean inline) throws Exception {
    var projector = Projector.of(store.log(), EVENTS, fixture.newDatabase());
    var projection = Projection.named("events").on(Event.class, handler);
    return fixture.closing(inline ? projector.inline(projection) : projector.async(projection));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void passesThreeMonthsOfBilling(boolean withoutThreads) throws Exception {
    List<Instant> projected = new CopyOnWriteArrayList<>();
    project((event, db) -> projected.add(db.event().created()), withoutThreads);
    var failures = new AtomicInteger(2);
    store
        .handler("charge")
        .on(
            Invoiced.class,
            (invoiced, _) -> {
              if (failures.getAndDecrement() > 0) {
                throw new IOException("try again");
              }
              append(new Paid(invoiced.customer()));
            })
        .start();
    var process = fixture.closing(store.worker(RENEWAL));
    if (!withoutThreads) {
      process.start();
    }

    store.passTime(clock, Duration.ofDays(100));

    assertThat(clock.instant()).isEqualTo(START.plus(Duration.ofDays(100)));
    assertThat(projected)
        .extracting(time -> Duration.between(START, time).toDays())
        .containsExactly(0L, 30L, 30L, 60L, 60L, 90L, 90L);
  }

  @Test
  void failsWithTheCauseOfAStuckProjection() throws Exception {
    store.worker(RENEWAL).start();
    project((event, _) -> Checks.argument(event instanceof Subscribed, "no column for it"), false);

    assertThatThrownBy(() -> store.passTime(clock, MONTH.multipliedBy(3)))
        .hasMessageContainingAll("projection events", "no column for it");
    assertThat(clock.instant()).isEqualTo(START.plus(MONTH));
  }

  @Test
  void rejectsAWorkerOrALogWithAnotherClock() throws Exception {
    fixture.closing(EventStore.over(store.log(), EVENTS).worker(RENEWAL).start());
    assertThatThrownBy(() -> store.passTime(clock, MONTH))
        .hasMessageContainingAll("process renewal", "withClock");

    var real = fixture.closing(EventStore.over(fixture.newLog(), EVENTS).withClock(clock));
    real.job("daily", _ -> {}).every(Duration.ofDays(1)).start();
    assertThatThrownBy(() -> real.passTime(clock, MONTH))
        .hasMessageContaining("clock.stamping(log)");
  }
}
