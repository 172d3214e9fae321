package dev.trimaran.events.toolkit.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ForwardingEventLog;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LostStepsTest {
  record Billed(String order) {}

  record Unrelated() {}

  private static final JsonEvents EVENTS = JsonEvents.of(Billed.class, Unrelated.class);

  /** Replaces the first step with an unrelated event while the next checkpoint is in flight. */
  private static final class FailingOverLog extends ForwardingEventLog {
    private final List<Append> appends = new ArrayList<>();
    private MemoryEventLog current = new MemoryEventLog(InstantSource.system());
    private boolean hasFailedOver;

    FailingOverLog() {
      super(new MemoryEventLog(InstantSource.system()));
    }

    @Override
    public synchronized AppendResult append(Append append) {
      if (!hasFailedOver
          && writesTo(append, "process:shop")
          && appends.removeIf(each -> writesTo(each, "process:shop-a"))) {
        hasFailedOver = true;
        current = new MemoryEventLog(InstantSource.system());
        appends.forEach(current::append);
        EventStore.over(current, EVENTS)
            .append("other", ExpectedRevision.ANY, List.of(new Unrelated()));
      }
      appends.add(append);
      return current.append(append);
    }

    @Override
    public synchronized Page read(Read read) {
      return current.read(read);
    }

    private static boolean writesTo(Append append, String stream) {
      return append.writes().stream().anyMatch(write -> write.stream().equals(stream));
    }
  }

  @Test
  void theLeaseHolderRepeatsAStepThatWasLostJustBeforeItsCheckpoint() throws Exception {
    var log = new FailingOverLog();
    Decider<Input<Billed>, Integer, Action> decider =
        Decider.of(0, (input, state) -> List.of(new Action.End()), (state, action) -> state);
    var definition = ProcessDefinition.of("shop", decider).follows(Billed.class, Billed::order);
    try (var store = EventStore.over(log, EVENTS);
        var worker = store.worker(definition)) {
      for (String order : List.of("a", "b", "c")) {
        store.append("order-" + order, ExpectedRevision.ANY, List.of(new Billed(order)));
        worker.runOnce(Duration.ZERO);
      }

      assertThat(log.hasFailedOver).isTrue();
      assertThat(log.read(Read.stream("process:shop-a")).events()).hasSize(1);
    }
  }
}
