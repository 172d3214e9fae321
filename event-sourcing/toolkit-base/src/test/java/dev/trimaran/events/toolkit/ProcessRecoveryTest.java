package dev.trimaran.events.toolkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.OrderProcess.Order;
import dev.trimaran.events.toolkit.OrderProcess.OrderEvent;
import dev.trimaran.events.toolkit.OrderProcess.OrderEvent.Cancelled;
import dev.trimaran.events.toolkit.OrderProcess.OrderEvent.Paid;
import dev.trimaran.events.toolkit.OrderProcess.OrderEvent.Placed;
import dev.trimaran.events.toolkit.OrderProcess.OrderEvent.Shipped;
import dev.trimaran.events.toolkit.context.EventContext;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.memory.ManualClock;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.process.Action;
import dev.trimaran.events.toolkit.process.Input;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.process.ProcessWorker;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.serialization.VersionedEvent;
import dev.trimaran.testsupport.Await;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The next worker completes unfinished work, and does not mistake it for a duplicate. */
class ProcessRecoveryTest {

  private final ManualClock clock = new ManualClock(Instant.parse("2026-01-01T00:00:00Z"));
  private final FailingLog log = new FailingLog(new MemoryEventLog(clock));
  private final EventStore store = EventStore.over(log, JsonEvents.of(OrderEvent.class));
  private ProcessWorker<Integer, OrderEvent> worker = store.worker(OrderProcess.PAYMENT, clock);

  private void order(String order, Order command) {
    store.handle("order-" + order, OrderProcess.ORDER, command);
  }

  private void settle() throws InterruptedException {
    int turns = 0;
    while (worker.runOnce(Duration.ZERO)) {
      assertThat(turns++).as("turns without an end").isLessThan(1000);
    }
  }

  /** Simulates a crash: another worker becomes active after the lease expires. */
  private void crash(ProcessDefinition<Integer, OrderEvent> definition)
      throws InterruptedException {
    worker = store.worker(definition, clock);
    assertThat(worker.runOnce(Duration.ZERO)).isFalse();
    clock.advance(ProcessDefinition.LEASE);
    settle();
  }

  /** Lets the payment deadline expire, and makes the order's cancellation fail. */
  private void expireInVain(EventLogException.Kind kind) throws InterruptedException {
    order("1", new Order.Place("1"));
    settle();
    clock.advance(Duration.ofDays(1));
    log.failing = "order-1";
    log.kind = kind;
    if (kind == EventLogException.Kind.UNAVAILABLE) {
      assertThatThrownBy(this::settle).isInstanceOf(EventLogException.class);
    } else {
      settle();
    }
    log.failing = "none";
    assertThat(store.read("order-1")).containsExactly(new Placed("1"));
  }

  // ---- deadlines

  @Test
  void executesTheCommandsOfAnExpiredDeadlineAfterACrash() throws Exception {
    expireInVain(EventLogException.Kind.UNAVAILABLE);
    crash(OrderProcess.PAYMENT);
    assertThat(store.read("order-1")).containsExactly(new Placed("1"), new Cancelled("1"));
  }

  @Test
  void executesTheCommandsOfAnExpiredDeadlineAfterTwoRestarts() throws Exception {
    expireInVain(EventLogException.Kind.UNAVAILABLE);
    worker.close();
    worker = store.worker(OrderProcess.PAYMENT, clock);
    log.failing = "order-1";
    assertThatThrownBy(this::settle).isInstanceOf(EventLogException.class);
    log.failing = "none";
    worker.close();
    worker = store.worker(OrderProcess.PAYMENT, clock);
    settle();
    assertThat(store.read("order-1")).containsExactly(new Placed("1"), new Cancelled("1"));
  }

  @Test
  void executesTheCommandsOfAnExpiredDeadlineOnRetry() throws Exception {
    expireInVain(EventLogException.Kind.DENIED);
    crash(OrderProcess.PAYMENT);
    assertThat(worker.stuck()).hasSize(1);
    assertThat(store.read("order-1")).containsExactly(new Placed("1"));
    assertThat(worker.retry("1")).isTrue();
    assertThat(store.read("order-1")).containsExactly(new Placed("1"), new Cancelled("1"));
  }

  @Test
  void keepsDeadlinesIfAHandoverFailsMidway() throws Exception {
    order("1", new Order.Place("1"));
    settle();
    worker.close();
    worker = store.worker(OrderProcess.PAYMENT, clock);
    log.answersNoQuery = true;
    assertThatThrownBy(this::settle).isInstanceOf(EventLogException.class);
    log.answersNoQuery = false;
    settle();
    clock.advance(Duration.ofDays(1));
    settle();
    assertThat(store.read("order-1")).containsExactly(new Placed("1"), new Cancelled("1"));
  }

  // ---- retries

  @Test
  void aRetryThatFailsMidwayCanBeRepeated() throws Exception {
    worker = store.worker(OrderProcess.BROKEN, clock);
    order(OrderProcess.POISON, new Order.Place(OrderProcess.POISON));
    order(OrderProcess.POISON, new Order.Pay(OrderProcess.POISON));
    settle();
    crash(OrderProcess.PAYMENT);
    log.answersNoQuery = true;
    assertThatThrownBy(() -> worker.retry(OrderProcess.POISON))
        .isInstanceOf(EventLogException.class);
    assertThat(worker.stuck()).hasSize(1);
    log.answersNoQuery = false;
    assertThat(worker.retry(OrderProcess.POISON)).isTrue();
    assertThat(store.read("order-" + OrderProcess.POISON))
        .endsWith(new Shipped(OrderProcess.POISON));
  }

  @Test
  void aRetryDeliversDeadlinesBeforeLaterEvents() throws Exception {
    worker = store.worker(OrderProcess.BROKEN, clock);
    order(OrderProcess.POISON, new Order.Place(OrderProcess.POISON));
    clock.advance(Duration.ofHours(25));
    order(OrderProcess.POISON, new Order.Pay(OrderProcess.POISON)); // Too late.
    settle();
    crash(OrderProcess.PAYMENT);
    assertThat(worker.retry(OrderProcess.POISON)).isTrue();
    assertThat(store.read("order-" + OrderProcess.POISON))
        .containsExactly(
            new Placed(OrderProcess.POISON),
            new Paid(OrderProcess.POISON),
            new Cancelled(OrderProcess.POISON));
  }

  // ---- IDs

  private static ProcessDefinition<Integer, OrderEvent> answering(String name, Order command) {
    return ProcessDefinition.<Integer, OrderEvent>of(
            name,
            Decider.of(
                0, (input, _) -> List.of(new Action.Send("order-1", command)), (n, action) -> n))
        .follows(Placed.class, Placed::order)
        .commands(Order.class, OrderProcess.ORDER);
  }

  @Test
  void twoProcessDefinitionsReactToTheSameEvent() throws Exception {
    order("1", new Order.Place("1"));
    worker = store.worker(answering("till", new Order.Pay("1")), clock);
    settle();
    worker = store.worker(answering("post", new Order.Ship("1")), clock);
    settle();
    assertThat(store.read("order-1"))
        .containsExactly(new Placed("1"), new Paid("1"), new Shipped("1"));
  }

  @Test
  void executesBothPartsOfACommandThatAnUpcasterSplits() throws Exception {
    order("1", new Order.Place("1"));
    worker = store.worker(answering("till", new Order.Ship("1")), clock);
    log.failing = "order-1";
    assertThatThrownBy(this::settle).isInstanceOf(EventLogException.class);
    log.failing = "none";
    crash(
        answering("till", new Order.Ship("1"))
            .since(json ->
                json.split(
                    "Ship",
                    1,
                    List.of("Pay", "Cancel"),
                    old ->
                        List.of(
                            new VersionedEvent("Pay", 1, old.data()),
                            new VersionedEvent("Cancel", 1, old.data())))));
    assertThat(store.read("order-1"))
        .containsExactly(new Placed("1"), new Paid("1"), new Cancelled("1"));
  }

  @Test
  void eventsOfTwoStreamsMayHaveTheSameId() throws Exception {
    UUID id = UUID.randomUUID();
    for (OrderEvent event : List.of(new Placed("1"), new Paid("1"))) {
      var proposed = store.events().write(id, event, EventContext.NONE);
      log.append(
          Append.to(event.getClass().getSimpleName(), ExpectedRevision.ANY, List.of(proposed)));
    }
    settle();
    assertThat(store.read("order-1")).containsExactly(new Shipped("1"));
  }

  @Test
  void retriesAFailedMetadataWriteForTheCheckpointStream() throws Exception {
    order("1", new Order.Place("1"));
    log.failing = "$$process:payment";
    try {
      settle();
    } catch (EventLogException e) {
      // The next iteration retries.
    }
    log.failing = "none";
    settle();
    assertThat(log.read(Read.stream("$$process:payment")).events()).hasSize(1);
  }

  @Test
  void aCanceledDeadlineDoesNotExpireEvenAfterACrash() throws Exception {
    Decider<Input<OrderEvent>, Integer, Action> canceling =
        Decider.of(
            0,
            (input, _) ->
                switch (input) {
                  case Input.Happened(Placed _) ->
                      List.of(new Action.Remind("payment", Duration.ofDays(1)));
                  case Input.Happened(Paid _) ->
                      List.of(new Action.Cancel("payment"), new Action.Cancel("never set"));
                  case Input.Expired(String order, var deadline) ->
                      List.of(new Action.Send("order-" + order, new Order.Cancel(order)));
                  case Input.Happened(var event) -> List.of();
                  case Input.Refused(var command, var reason) -> List.of();
                },
            (actions, action) -> actions + 1);
    var definition =
        ProcessDefinition.of("payment", canceling)
            .follows(OrderEvent.class, OrderEvent::order)
            .commands(Order.class, OrderProcess.ORDER);
    worker = store.worker(definition, clock);
    order("1", new Order.Place("1"));
    order("2", new Order.Place("2"));
    settle();
    order("1", new Order.Pay("1"));
    settle();

    clock.advance(Duration.ofDays(2));
    settle();
    crash(definition);

    assertThat(worker.stuck()).isEmpty();
    assertThat(store.read("order-1")).containsExactly(new Placed("1"), new Paid("1"));
    assertThat(store.read("order-2")).containsExactly(new Placed("2"), new Cancelled("2"));
  }

  // ---- errors

  @Test
  void anErrorMakesItsProcessStuckUntilAFixedWorkerRetriesIt() throws Exception {
    Decider<Input<OrderEvent>, Integer, Action> endless =
        Decider.of(
            0,
            (input, _) -> {
              throw new StackOverflowError("round and round");
            },
            (n, action) -> n);
    var definition =
        ProcessDefinition.<Integer, OrderEvent>of("payment", endless)
            .follows(OrderEvent.class, OrderEvent::order);
    order("1", new Order.Place("1"));
    order("1", new Order.Pay("1"));
    try (var ending = store.worker(definition, clock).start()) {
      assertThat(Await.value("the worker fails", ending::failure))
          .hasMessageContaining("round and round");
      assertThat(ending.isActive()).isTrue();
    }
    settle();
    assertThat(worker.retry("1")).isTrue();
    assertThat(store.read("order-1")).endsWith(new Shipped("1"));
  }
}
