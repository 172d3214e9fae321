package dev.trimaran.events.toolkit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.OrderProcess.Order;
import dev.trimaran.events.toolkit.OrderProcess.OrderEvent;
import dev.trimaran.events.toolkit.OrderProcess.OrderEvent.Paid;
import dev.trimaran.events.toolkit.OrderProcess.OrderEvent.Shipped;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.memory.ManualClock;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.process.Action;
import dev.trimaran.events.toolkit.process.Input;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.process.ProcessLimits;
import dev.trimaran.events.toolkit.process.ProcessWorker;
import dev.trimaran.events.toolkit.process.Stuck;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the cost and the limits of long-running processes. */
class ProcessLimitsTest {

  private final ManualClock clock = new ManualClock(Instant.parse("2026-01-01T00:00:00Z"));
  private final FailingLog log = new FailingLog(new MemoryEventLog(clock));
  private final EventStore store = EventStore.over(log, JsonEvents.of(OrderEvent.class));

  /** Ships on every third payment, and sets a deadline on each of the other payments. */
  private static final ProcessDefinition<Integer, OrderEvent> THIRD =
      ProcessDefinition.<Integer, OrderEvent>of(
              "third",
              Decider.of(
                  0,
                  (Input<OrderEvent> input, Integer paid) ->
                      paid % 3 == 2
                          ? List.of(new Action.Send("order-1", new Order.Ship("1")))
                          : List.of(new Action.Remind("after " + paid, Duration.ofDays(1))),
                  (paid, action) -> paid + 1))
          .follows(Paid.class, Paid::order)
          .commands(Order.class, OrderProcess.ORDER);

  private void pay(int times) {
    for (int i = 0; i < times; i++) {
      store.handle("order-1", OrderProcess.ORDER, new Order.Pay("1"));
    }
  }

  private static void settle(ProcessWorker<?, ?> worker) throws InterruptedException {
    int turns = 0;
    while (worker.runOnce(Duration.ZERO)) {
      assertThat(turns++).as("turns without an end").isLessThan(1000);
    }
  }

  private long shipped() {
    return store.read("order-1").stream().filter(new Shipped("1")::equals).count();
  }

  @Test
  void readsAConstantNumberOfStepsPerInput() throws Exception {
    try (var worker = store.worker(THIRD, clock)) {
      pay(99);
      settle(worker);
      assertThat(shipped()).isEqualTo(33);
      assertThat(log.stepsRead).isLessThan(4 * 99);
      pay(3);
      settle(worker);
      assertThat(shipped()).isEqualTo(34);
    }
  }

  @Test
  void aProcessRestartsAfterItsStreamIsDeleted() throws Exception {
    try (var worker = store.worker(THIRD, clock)) {
      pay(2);
      settle(worker);
      log.delete("process:third-1", ExpectedRevision.ANY);
      pay(1);
      settle(worker);
      assertThat(shipped()).isZero();
      pay(2);
      settle(worker);
      assertThat(shipped()).isEqualTo(1);
    }
  }

  /** Asserts that a process gets stuck, and that it resumes under the default limits. */
  private void assertStuck(ProcessLimits limits, int payments, String reason) throws Exception {
    try (var worker = store.worker(THIRD.limits(limits), clock)) {
      pay(payments);
      settle(worker);
      assertThat(worker.stuck())
          .extracting(Stuck::reason)
          .singleElement()
          .asString()
          .contains(reason);
    }
    long before = shipped();
    try (var worker = store.worker(THIRD, clock)) {
      settle(worker);
      assertThat(worker.retry("1")).isTrue();
      assertThat(shipped()).isGreaterThan(before);
    }
  }

  @Test
  void aProcessGetsStuckAtTheStepLimit() throws Exception {
    assertStuck(new ProcessLimits(4, 9), 6, "process 1 has reached the limit of 4 steps: raise");
  }

  @Test
  void aProcessGetsStuckAtTheDeadlineLimit() throws Exception {
    assertStuck(
        new ProcessLimits(9, 1), 3, "process 1 would have 2 pending deadlines, but the limit is 1");
  }
}
