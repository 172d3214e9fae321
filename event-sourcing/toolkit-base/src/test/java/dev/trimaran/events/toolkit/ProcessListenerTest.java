package dev.trimaran.events.toolkit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.process.Action;
import dev.trimaran.events.toolkit.process.Input;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.process.ProcessListener;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;

class ProcessListenerTest {

  record Paid(String order) {}

  private final BlockingQueue<String> heard = new LinkedBlockingQueue<>();

  private final ProcessListener listener =
      new ProcessListener() {
        @Override
        public void progressed(String process, int events, long behind, int stuck) {
          heard.add(events + " events, " + behind + " behind, " + stuck + " stuck");
        }

        @Override
        public void failed(String process, Throwable reason) {
          heard.add(process + " failed: " + reason.getMessage());
        }

        @Override
        public void ended(String process) {
          heard.add(process + " ended");
          throw new IllegalStateException("a listener that fails stops nothing");
        }
      };

  private final FailingLog log = new FailingLog(new MemoryEventLog());
  private final EventStore store =
      EventStore.over(log, JsonEvents.of(Paid.class)).reportingTo(listener);

  private static final ProcessDefinition<Integer, Paid> SHIPPING =
      ProcessDefinition.<Integer, Paid>of(
              "shipping",
              Decider.<Input<Paid>, Integer, Action>of(
                  0,
                  (input, _) -> {
                    if (input instanceof Input.Happened<Paid>(Paid(String order))
                        && order.equals("bad")) {
                      throw new NullPointerException("street");
                    }
                    return List.of();
                  },
                  (steps, action) -> steps + 1))
          .follows(Paid.class, Paid::order);

  @Test
  void aWorkerReportsItsProgressAndStuckProcesses() throws Exception {
    store.append("orders", ExpectedRevision.ANY, List.of(new Paid("1"), new Paid("bad")));
    try (var worker = store.worker(SHIPPING)) {
      while (worker.runOnce(Duration.ZERO)) {}
      try (var other = store.worker(SHIPPING)) {
        assertThat(other.runOnce(Duration.ZERO)).isFalse();
      }
    }
    assertThat(heard).startsWith("shipping failed: street", "2 events, 0 behind, 1 stuck");
    assertThat(heard).endsWith("shipping ended").containsOnlyOnce("shipping ended");
  }

  @Test
  void aWorkerReportsAFailedRead() throws Exception {
    log.answersNoQuery = true;
    try (var _ = store.worker(SHIPPING).start()) {
      assertThat(heard.take()).isEqualTo("shipping failed: no leader");
    }
  }
}
