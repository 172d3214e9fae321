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
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.memory.ManualClock;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.process.ProcessWorker;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.testsupport.Await;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Processes react once to each input despite crashes, redeliveries and failures. */
class ProcessWorkerTest {

  private static final String TRACE = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";

  private final ManualClock clock = new ManualClock(Instant.parse("2026-01-01T00:00:00Z"));
  private final MemoryEventLog memory = new MemoryEventLog(clock);
  private final FailingLog log = new FailingLog(memory);
  private final EventStore store = EventStore.over(log, JsonEvents.of(OrderEvent.class));
  private ProcessWorker<Integer, OrderEvent> worker = worker(OrderProcess.PAYMENT);

  private ProcessWorker<Integer, OrderEvent> worker(
      ProcessDefinition<Integer, OrderEvent> definition) {
    return store.worker(definition, clock);
  }

  private void place(String order) {
    store.handle("order-" + order, OrderProcess.ORDER, new Order.Place(order));
  }

  private void pay(String order) {
    store.handle("order-" + order, OrderProcess.ORDER, new Order.Pay(order));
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
    worker = worker(definition);
    assertThat(worker.runOnce(Duration.ZERO)).isFalse();
    clock.advance(ProcessDefinition.LEASE);
    settle();
    assertThat(worker.isActive()).isTrue();
  }

  // ---- commands

  @Test
  void anEventLeadsToACommand() throws Exception {
    place("1");
    pay("1");
    settle();
    assertThat(store.read("order-1"))
        .containsExactly(new Placed("1"), new Paid("1"), new Shipped("1"));
  }

  @Test
  void redeliveredEventsHaveNoEffect() throws Exception {
    place("1");
    pay("1");
    place("2");
    settle();
    long written = memory.read(Read.stream("order-1")).last();

    memory.delete("process:payment", ExpectedRevision.ANY); // Discards the checkpoint.
    worker = worker(OrderProcess.PAYMENT);
    settle();
    clock.advance(Duration.ofDays(2));
    settle();

    assertThat(memory.read(Read.stream("order-1")).last()).isEqualTo(written);
    assertThat(store.read("order-2")).containsExactly(new Placed("2"), new Cancelled("2"));
  }

  @Test
  void executesACommandOnceAfterFailedAppends() throws Exception {
    place("1");
    settle();
    pay("1");
    log.failing = "order-1";
    assertThatThrownBy(this::settle).isInstanceOf(EventLogException.class);
    assertThatThrownBy(this::settle).isInstanceOf(EventLogException.class);
    log.failing = "none";
    settle();
    crash(OrderProcess.PAYMENT);
    assertThat(store.read("order-1"))
        .containsExactly(new Placed("1"), new Paid("1"), new Shipped("1"));
  }

  @Test
  void notifiesTheProcessOfARejectedCommand() throws Exception {
    place(OrderProcess.TOO_HEAVY);
    pay(OrderProcess.TOO_HEAVY);
    settle();
    memory.delete("process:payment", ExpectedRevision.ANY);
    worker = worker(OrderProcess.PAYMENT);
    settle();
    assertThat(store.read("order-" + OrderProcess.TOO_HEAVY))
        .containsExactly(
            new Placed(OrderProcess.TOO_HEAVY),
            new Paid(OrderProcess.TOO_HEAVY),
            new Cancelled(OrderProcess.TOO_HEAVY));
  }

  /** The process has reacted to the rejection, so a replay must not execute the command. */
  @Test
  void aRejectedCommandStaysRejectedOnReplay() throws Exception {
    worker = worker(OrderProcess.HASTY);
    place("1");
    settle();
    pay("1");
    memory.delete("process:payment", ExpectedRevision.ANY);
    worker = worker(OrderProcess.HASTY);
    settle();
    assertThat(store.read("order-1")).containsExactly(new Placed("1"), new Paid("1"));
  }

  @Test
  void propagatesTheCorrelationIdAndTraceThroughADeadline() throws Exception {
    EventContext outer = EventContext.NONE.withCorrelationId("visit 9").withTraceParent(TRACE);
    outer.call(() -> store.handle("order-1", OrderProcess.ORDER, new Order.Place("1")));
    settle();
    clock.advance(Duration.ofDays(2));
    settle();
    RecordedEvent cancelled = memory.read(Read.stream("order-1")).events().getLast();
    EventContext context = store.events().contextOf(cancelled);
    assertThat(cancelled.type()).isEqualTo("Cancelled");
    assertThat(context.correlationId()).contains("visit 9");
    assertThat(context.traceParent()).contains(TRACE);
    assertThat(context.causationId()).isPresent();
  }

  // ---- deadlines

  @Test
  void aDeadlineExpiresOnceAlsoAfterARestart() throws Exception {
    place("1");
    settle();
    clock.advance(Duration.ofHours(23));
    crash(OrderProcess.PAYMENT);
    assertThat(store.read("order-1")).containsExactly(new Placed("1"));

    clock.advance(Duration.ofHours(1));
    settle();
    crash(OrderProcess.PAYMENT);
    clock.advance(Duration.ofDays(9));
    settle();
    assertThat(store.read("order-1")).containsExactly(new Placed("1"), new Cancelled("1"));
  }

  @Test
  void deliversAnOverdueDeadlineBeforeLaterEvents() throws Exception {
    place("1");
    settle();
    clock.advance(Duration.ofHours(25));
    pay("1"); // After the deadline, but before the worker has processed it.
    settle();
    assertThat(store.read("order-1"))
        .containsExactly(new Placed("1"), new Paid("1"), new Cancelled("1"));
  }

  @Test
  void aDeadlineDoesNotExpireAfterItsProcessHasEnded() throws Exception {
    place("1");
    pay("1");
    settle();
    clock.advance(Duration.ofDays(9));
    settle();
    crash(OrderProcess.PAYMENT);
    assertThat(store.read("order-1"))
        .containsExactly(new Placed("1"), new Paid("1"), new Shipped("1"));
  }

  @Test
  void aDeadlineThatWasRenamedExpiresUnderItsNewName() throws Exception {
    place("1");
    settle();
    crash(OrderProcess.RENAMED);
    clock.advance(Duration.ofDays(2));
    settle();
    assertThat(store.read("order-1")).containsExactly(new Placed("1"), new Cancelled("1"));
  }

  // ---- failures

  @Test
  void aStuckProcessDoesNotBlockOtherProcesses() throws Exception {
    worker = worker(OrderProcess.BROKEN);
    place(OrderProcess.POISON);
    place("2");
    settle();
    pay(OrderProcess.POISON);
    pay("2");
    settle();
    assertThat(store.read("order-2")).endsWith(new Shipped("2"));
    assertThat(worker.stuck())
        .singleElement()
        .satisfies(stuck -> {
          assertThat(stuck.key()).isEqualTo(OrderProcess.POISON);
          assertThat(stuck.reason()).contains("cannot do that");
        });
    assertThat(worker.retry(OrderProcess.POISON)).isFalse();

    crash(OrderProcess.PAYMENT); // Deploys the fixed version.
    assertThat(store.read("order-" + OrderProcess.POISON)).hasSize(2);
    assertThat(worker.retry(OrderProcess.POISON)).isTrue();
    assertThat(store.read("order-" + OrderProcess.POISON))
        .endsWith(new Shipped(OrderProcess.POISON));
    assertThat(worker.stuck()).isEmpty();
  }

  @Test
  void anUnreadableEventBlocksOnlyItsStream() throws Exception {
    var broken =
        new ProposedEvent(
            UUID.randomUUID(),
            "Placed",
            ContentType.JSON,
            "{".getBytes(StandardCharsets.UTF_8),
            new byte[0],
            List.of());
    log.append(Append.to("order-1", ExpectedRevision.ANY, List.of(broken)));
    place("2");
    pay("2");
    settle();
    assertThat(store.read("order-2")).endsWith(new Shipped("2"));
    assertThat(worker.stuck())
        .singleElement()
        .satisfies(stuck -> assertThat(stuck.key()).isEqualTo("stream:order-1"));
    assertThat(worker.retry("stream:order-1")).isFalse();
  }

  @Test
  void stopsAProcessInAnEndlessRejectionLoop() throws Exception {
    worker = worker(OrderProcess.STUBBORN);
    place("1");
    settle();
    assertThat(worker.stuck())
        .singleElement()
        .satisfies(stuck ->
            assertThat(stuck.reason()).contains("responds to each rejection with another command"));
  }

  // ---- several workers

  @Test
  void onlyOneWorkerIsActiveAtATime() throws Exception {
    settle();
    var standby = worker(OrderProcess.PAYMENT);
    place("1");
    assertThat(standby.runOnce(Duration.ZERO)).isFalse();
    settle();

    worker.close();
    assertThat(standby.runOnce(Duration.ZERO)).isTrue();
    assertThat(standby.isActive()).isTrue();
  }

  @Test
  void aWorkerBecomesInactiveAfterLosingItsLease() throws Exception {
    settle();
    var other = worker(OrderProcess.PAYMENT);
    assertThat(other.runOnce(Duration.ZERO)).isFalse();
    clock.advance(ProcessDefinition.LEASE);
    other.runOnce(Duration.ZERO);
    assertThat(other.isActive()).isTrue();

    place("1");
    pay("1");
    settle();
    assertThat(worker.isActive()).isFalse();
    while (other.runOnce(Duration.ZERO)) {
      assertThat(other.isActive()).isTrue();
    }
    assertThat(store.read("order-1"))
        .containsExactly(new Placed("1"), new Paid("1"), new Shipped("1"));
  }

  @Test
  void aStartedWorkerFollowsTheLog() throws Exception {
    var log = new MemoryEventLog();
    var live = EventStore.over(log, JsonEvents.of(OrderEvent.class));
    try (var started = live.worker(OrderProcess.PAYMENT).start()) {
      live.handle("order-1", OrderProcess.ORDER, new Order.Place("1"));
      live.handle("order-1", OrderProcess.ORDER, new Order.Pay("1"));
      Await.until("the order is shipped", () -> live.read("order-1").contains(new Shipped("1")));
      assertThat(started.failure()).isEmpty();
    }
  }
}
