package dev.trimaran.events.examples.order;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.examples.order.OrderCommand.Pay;
import dev.trimaran.events.examples.order.OrderCommand.Place;
import dev.trimaran.events.examples.order.OrderEvent.Cancelled;
import dev.trimaran.events.examples.order.OrderEvent.Paid;
import dev.trimaran.events.examples.order.OrderEvent.Placed;
import dev.trimaran.events.examples.order.OrderEvent.Reminded;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.memory.ManualClock;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.process.ProcessWorker;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** Tests payment deadlines by advancing the clock. */
class PaymentTest {

  private final ManualClock clock = new ManualClock(Instant.parse("2026-03-01T09:00:00Z"));
  private final EventStore store =
      EventStore.over(new MemoryEventLog(clock), JsonEvents.of(OrderEvent.class));
  private final ProcessWorker<Payment, OrderEvent> worker = store.worker(Payment.PROCESS, clock);

  private void pass(Duration time) throws InterruptedException {
    clock.advance(time);
    while (worker.runOnce(Duration.ZERO)) {
      assertThat(worker.stuck()).isEmpty();
    }
  }

  @Test
  void anUnpaidOrderGetsOneReminderAndIsThenCanceled() throws Exception {
    store.handle("order-1", Order.DECIDER, new Place("1", 500));
    pass(Duration.ofDays(2));
    assertThat(store.read("order-1")).containsExactly(new Placed("1", 500));
    pass(Duration.ofDays(1));
    assertThat(store.read("order-1")).containsExactly(new Placed("1", 500), new Reminded("1"));
    pass(Duration.ofDays(30));
    assertThat(store.read("order-1"))
        .containsExactly(new Placed("1", 500), new Reminded("1"), new Cancelled("1", "not paid"));
  }

  @Test
  void aPaidOrderGetsNoReminder() throws Exception {
    store.handle("order-1", Order.DECIDER, new Place("1", 500));
    pass(Duration.ofDays(1));
    store.handle("order-1", Order.DECIDER, new Pay("1"));
    pass(Duration.ofDays(30));
    assertThat(store.read("order-1")).containsExactly(new Placed("1", 500), new Paid("1"));
  }
}
