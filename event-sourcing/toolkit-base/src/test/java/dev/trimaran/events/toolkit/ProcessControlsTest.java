package dev.trimaran.events.toolkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.OrderProcess.Order;
import dev.trimaran.events.toolkit.OrderProcess.OrderEvent;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.memory.ManualClock;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.process.Action;
import dev.trimaran.events.toolkit.process.Input;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.process.ProcessWorker;
import dev.trimaran.events.toolkit.process.WorkerAdmin;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.status.WorkerException;
import dev.trimaran.testsupport.Await;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ProcessControlsTest {
  private final ManualClock clock = new ManualClock(Instant.parse("2026-01-01T00:00:00Z"));
  private final FailingLog log = new FailingLog(new MemoryEventLog(clock));
  private final EventStore store = EventStore.over(log, JsonEvents.of(OrderEvent.class));
  private final WorkerAdmin admin = WorkerAdmin.processes(log);

  private ProcessWorker<?, ?> settled(ProcessDefinition<?, ?> definition) {
    return settle(store.worker(definition, clock));
  }

  private static ProcessWorker<?, ?> settle(ProcessWorker<?, ?> worker) {
    // The first iteration after a reset only finds that the lease has changed.
    for (int i = 0; i < 2; i++) {
      Await.until("the worker is idle", () -> !worker.runOnce(Duration.ZERO));
    }
    return worker;
  }

  private void place(String order) {
    store.handle("order-" + order, OrderProcess.ORDER, new Order.Place(order));
  }

  private List<String> types(String order) {
    return store.read("order-" + order).stream()
        .map(event -> event.getClass().getSimpleName())
        .toList();
  }

  @Test
  void fromNowAppliesToTheFirstStartUntilARunningWorkerIsReset() {
    place("1");
    store.worker(OrderProcess.PAYMENT.fromNow(), clock).start().close();
    place("2");
    clock.advance(Duration.ofDays(2));
    var worker = settled(OrderProcess.PAYMENT.fromNow());
    assertThat(types("1")).containsExactly("Placed");
    admin.reset("payment");
    settle(worker);
    assertThat(List.of(types("1"), types("2"))).containsOnly(List.of("Placed", "Cancelled"));
  }

  @Test
  void aDeletedWorkerStopsInsteadOfStartingAgain() {
    var worker = settled(OrderProcess.PAYMENT);
    admin.delete("payment");
    assertThatThrownBy(() -> settle(worker))
        .isInstanceOf(WorkerException.class)
        .hasMessageContaining("deleted");
    assertThat(admin.list()).isEmpty();
  }

  @Test
  void aSkippedCommandIsNeverExecutedAndItsProcessContinues() {
    place("1");
    store.handle("order-1", OrderProcess.ORDER, new Order.Pay("1"));
    log.failing = "order-1";
    log.kind = EventLogException.Kind.DENIED;
    settled(OrderProcess.PAYMENT).close();
    log.failing = "none";
    admin.skip("payment", "1");
    var worker = settled(OrderProcess.PAYMENT);
    assertThat(worker.stuck()).isEmpty();
    admin.reset("payment");
    clock.advance(Duration.ofDays(2));
    settle(worker);
    assertThat(types("1")).containsExactly("Placed", "Paid", "Cancelled");
  }

  @Test
  void skipsAFailedDeadlineAndNotTheNextEvent() {
    place("1");
    clock.advance(Duration.ofDays(2));
    store.handle("order-1", OrderProcess.ORDER, new Order.Pay("1"));
    var worker = settled(OrderProcess.PAYMENT.renamedDeadline("payment", "unknown"));
    assertThat(admin.skip("payment", "1").reason()).contains("nobody knows unknown");
    assertThat(settle(worker).stuck()).isEmpty();
    assertThat(types("1")).containsExactly("Placed", "Paid", "Shipped");
  }

  @Test
  void skipsAnUnreadableEvent() {
    var broken =
        new ProposedEvent(
            UUID.randomUUID(),
            "Placed",
            ContentType.JSON,
            new byte[] {'{'},
            new byte[0],
            List.of());
    log.append(Append.to("inbox", ExpectedRevision.ANY, List.of(broken)));
    store.append("inbox", ExpectedRevision.ANY, List.of(new OrderEvent.Paid("1")));
    var worker = settled(OrderProcess.PAYMENT);
    admin.skip("payment", "stream:inbox");
    assertThat(settle(worker).stuck()).isEmpty();
    assertThat(types("1")).containsExactly("Shipped");
  }

  @Test
  void aStandbyReplacesAnIdleLeaseHolderOnlyIfADeadlineIsOverdue() {
    place("1");
    var holder = settled(OrderProcess.PAYMENT);
    var standby = settled(OrderProcess.PAYMENT);
    settle(holder);
    settle(standby);
    clock.advance(Duration.ofHours(23));
    assertThat(settle(standby).isActive()).isFalse();
    assertThat(settle(holder).isActive()).isTrue();
    clock.advance(Duration.ofHours(1));
    assertThat(settle(standby).isActive()).isFalse();
    clock.advance(ProcessDefinition.LEASE);
    assertThat(settle(standby).isActive()).isTrue();
    assertThat(types("1")).containsExactly("Placed", "Cancelled");
  }

  @Test
  void anEventMissedDuringARollbackPrecedesAnyDeadline() {
    List<Input<OrderEvent>> inputs = new ArrayList<>();
    Decider<Input<OrderEvent>, Integer, Action> decider =
        Decider.of(
            0,
            (input, actions) -> {
              inputs.add(input);
              return List.of(
                  actions == 0 ? new Action.Remind("fine", Duration.ofDays(1)) : new Action.End());
            },
            (actions, action) -> actions + 1);
    var older =
        ProcessDefinition.of("payment", decider)
            .follows(OrderEvent.Placed.class, OrderEvent::order);
    var newer = older.follows(OrderEvent.Paid.class, OrderEvent::order);
    settled(newer).close();
    place("1");
    store.handle("order-1", OrderProcess.ORDER, new Order.Pay("1"));
    settled(older).close();
    clock.advance(Duration.ofDays(2));
    settled(newer);
    assertThat(inputs).hasSize(2).last().isEqualTo(new Input.Happened<>(new OrderEvent.Paid("1")));
  }

  @Test
  void anInstanceRepeatsItsRequestAfterMissingAHandover() {
    var older = settled(OrderProcess.HASTY);
    var newer = store.worker(OrderProcess.PAYMENT, clock);
    settle(newer);
    assertThat(settle(older).isActive()).isFalse();
    clock.advance(ProcessDefinition.LEASE);
    assertThat(settle(older).isActive()).isTrue();
    settle(newer);
    settle(older);
    assertThat(settle(newer).isActive()).isTrue();
  }

  @Test
  void aReplacedWorkerStaysInactiveAfterAFailedRead() {
    var replaced = settled(OrderProcess.PAYMENT);
    var successor = settled(OrderProcess.PAYMENT);
    clock.advance(ProcessDefinition.LEASE);
    assertThat(settle(successor).isActive()).isTrue();
    log.answersNoQuery = true;
    assertThatThrownBy(() -> settle(replaced)).isInstanceOf(EventLogException.class);
    log.answersNoQuery = false;
    assertThat(settle(replaced).isActive()).isFalse();
  }
}
