package dev.trimaran.events.toolkit.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ForwardingEventLog;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.StreamAppend;
import dev.trimaran.events.toolkit.memory.ManualClock;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.process.checkpoint.WorkerLog;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.status.WorkerException;
import dev.trimaran.testsupport.Await;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** A worker fails instead of acting on old events, dropping an event or hiding personal data. */
class WorkerDefaultsTest {
  sealed interface Event {}

  record Placed(String customer) implements Event {}

  record Paid(String customer) implements Event {}

  record Ordered(String customer) {}

  sealed interface Command {}

  record Mail(String customer) implements Command {}

  record Count() implements Command {}

  private static final JsonEvents EVENTS = JsonEvents.of(Event.class);

  private final ManualClock clock = new ManualClock(Instant.parse("2020-01-01T00:00:00Z"));
  private final List<Object> received = new CopyOnWriteArrayList<>();
  private boolean isDurable = true;
  private boolean storesStepsOfRelease080;

  private final EventLog log =
      new ForwardingEventLog(new MemoryEventLog(clock)) {
        @Override
        public boolean isDurable() {
          return isDurable;
        }

        @Override
        public AppendResult append(Append append) {
          return super.append(storesStepsOfRelease080 ? withoutStartingType(append) : append);
        }
      };
  private final EventStore store = EventStore.over(log, EVENTS);
  private final WorkerAdmin admin = WorkerAdmin.processes(log);

  private final ProcessDefinition<Integer, Object> shop =
      ProcessDefinition.<Integer, Object>of(
          "shop", Decider.of(0, (input, state) -> decide(input), (state, action) -> state));
  private final ProcessDefinition<Integer, Object> byCustomer =
      shop.follows(Placed.class, Placed::customer).follows(Paid.class, Paid::customer);

  private static Append withoutStartingType(Append append) {
    StreamAppend write = append.writes().getFirst();
    if (!write.stream().startsWith("process:shop-")) {
      return append;
    }
    ProposedEvent step = write.events().getFirst();
    var data = (ObjectNode) JsonMapper.shared().readTree(step.data());
    byte[] old = JsonMapper.shared().writeValueAsBytes(data.without("startedBy"));
    return Append.to(
        write.stream(),
        write.expected(),
        List.of(
            new ProposedEvent(
                step.id(), step.type(), step.contentType(), old, step.metadata(), step.tags())));
  }

  private List<Action> decide(Input<Object> input) {
    Object event = ((Input.Happened<Object>) input).event();
    received.add(event);
    return event instanceof Paid ? List.of(new Action.End()) : List.of();
  }

  private void append(Event... events) {
    store.append("orders", ExpectedRevision.ANY, List.of(events));
  }

  private List<Stuck> run(EventStore on, ProcessDefinition<?, ?> definition) {
    try (var worker = on.worker(definition, clock)) {
      for (int i = 0; i < 2; i++) {
        Await.until("the worker is idle", () -> !worker.runOnce(Duration.ZERO));
      }
      return worker.stuck();
    }
  }

  private List<Stuck> run(ProcessDefinition<?, ?> definition) {
    return run(store, definition);
  }

  private HandlerBuilder handler(String name) {
    return store.handler(name).on(Placed.class, (event, call) -> received.add(event));
  }

  // ---- old events

  @Test
  void aNewWorkerNeedsAStartingPointForOldEvents() throws InterruptedException {
    append(new Placed("ada"));
    assertThat(run(byCustomer)).isEmpty();
    admin.delete("shop");
    received.clear();
    clock.advance(Duration.ofHours(25));
    assertThatThrownBy(() -> store.worker(byCustomer, clock).start())
        .isInstanceOf(WorkerException.class)
        .hasMessageContainingAll("process shop", ".fromNow()", ".fromStart()");
    assertThatThrownBy(() -> run(byCustomer)).isInstanceOf(WorkerException.class);
    assertThatThrownBy(handler("mail")::start).hasMessageContainingAll("handler mail", "Placed");
    long end = new WorkerLog(log, WorkerLog.Kind.HANDLER, "mail").end();
    assertThatThrownBy(handler("mail")::start).isInstanceOf(WorkerException.class);
    assertThat(new WorkerLog(log, WorkerLog.Kind.HANDLER, "mail").end()).isEqualTo(end);
    handler("mail").fromNow().start().close();
    handler("mail").start().close();
    assertThat(received).isEmpty();

    try (var handler = handler("audit").fromStart().start()) {
      assertThat(handler.await(0, Await.TIMEOUT)).isTrue();
    }
    assertThat(received).containsExactly(new Placed("ada"));
    assertThat(run(byCustomer.fromStart())).isEmpty();
  }

  @Test
  void recentEventsAndOldEventsOfOtherTypesNeedNoStartingPoint() throws InterruptedException {
    append(new Paid("ada"));
    clock.advance(Duration.ofDays(400));
    append(new Placed("bob"));
    clock.advance(Duration.ofHours(23));
    try (var handler = handler("mail").start()) {
      assertThat(handler.await(1, Await.TIMEOUT)).isTrue();
    }
    assertThat(received).containsExactly(new Placed("bob"));
  }

  @Test
  void aLogInMemoryIsExemptUntilAnotherWorkerHasACheckpoint() {
    isDurable = false;
    append(new Placed("ada"));
    clock.advance(Duration.ofDays(14));
    assertThat(run(byCustomer)).isEmpty();
    assertThat(received).hasSize(1);
    assertThatThrownBy(handler("mail")::start).isInstanceOf(WorkerException.class);
  }

  // ---- events after the end

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void onlyTheStartingTypeMakesAnEndedProcessStuck(boolean isFromRelease080) {
    storesStepsOfRelease080 = isFromRelease080;
    append(new Placed("ada"), new Paid("ada"), new Paid("ada"));
    assertThat(run(byCustomer)).isEmpty();
    append(new Placed("ada"), new Placed("ada"));
    assertThat(run(byCustomer))
        .singleElement()
        .asString()
        .contains("process ada has ended", "Placed", ".ignoresEventsAfterEnd()");
    admin.reset("shop");
    assertThat(run(byCustomer)).extracting(Stuck::position).containsExactly(positionOf(3));
    admin.skip("shop", "ada");
    assertThat(run(byCustomer)).extracting(Stuck::position).containsExactly(positionOf(4));
    admin.retry("shop", "ada");
    assertThat(run(byCustomer.ignoresEventsAfterEnd())).isEmpty();
    assertThat(received).containsExactly(new Placed("ada"), new Paid("ada"));
  }

  private long positionOf(int revision) {
    return log.read(Read.stream("orders")).events().get(revision).position();
  }

  @Test
  void anEventThatRelease080IgnoredDoesNotBecomeStuckAfterAReset() {
    storesStepsOfRelease080 = true;
    append(new Placed("ada"), new Paid("ada"), new Placed("ada"));
    assertThat(run(byCustomer.ignoresEventsAfterEnd())).isEmpty();
    admin.reset("shop");
    assertThat(run(byCustomer)).isEmpty();
  }

  @Test
  void theStartingTypeIsRecognizedAfterARename() {
    append(new Placed("ada"), new Paid("ada"));
    run(byCustomer);
    var renamed =
        EventStore.over(log, JsonEvents.of(Ordered.class, Paid.class).renamed("Placed", "Ordered"));
    renamed.append("orders", ExpectedRevision.ANY, List.of(new Ordered("ada")));
    assertThat(run(renamed, shop.follows(Ordered.class, Ordered::customer))).hasSize(1);
  }

  @Test
  void anErasedProcessIgnoresLaterEvents() {
    append(new Placed("ada"));
    run(byCustomer);
    admin.erase("shop", "ada", true);
    append(new Placed("ada"));
    assertThat(run(byCustomer)).isEmpty();
  }

  // ---- subjects

  @Test
  void aProcessThatFollowsSubjectsDeclaresOneForEachCommandAndRecord() {
    var personal = EventStore.over(log, EVENTS.subject(Placed.class, Placed::customer));
    Decider<Command, Integer, Event> none =
        Decider.of(0, (command, state) -> List.of(), (state, event) -> state);
    var partial =
        byCustomer
            .commands(Command.class, none)
            .remembers(Ordered.class)
            .subject(Mail.class, Mail::customer);
    assertThatThrownBy(() -> personal.worker(partial))
        .hasMessageContainingAll("process shop", ".subject(Count.class", ".subject(Ordered.class")
        .hasMessageNotContaining("Mail");
    personal.worker(shop.follows(Paid.class, Paid::customer).commands(Command.class, none)).close();

    // This store does not declare the subject that the event has.
    personal.append("orders", ExpectedRevision.ANY, List.of(new Placed("ada")));
    assertThat(run(partial)).singleElement().asString().contains(".subject(Count.class");
    assertThat(received).isEmpty();
    admin.retry("shop", "ada");
    var complete = partial.subject(Count.class, any -> null).subject(Ordered.class, any -> null);
    assertThat(run(personal, complete)).isEmpty();
    assertThat(received).hasSize(1);
  }
}
