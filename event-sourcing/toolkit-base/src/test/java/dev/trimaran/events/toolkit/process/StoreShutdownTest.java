package dev.trimaran.events.toolkit.process;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Closing a store hands its process managers over to a standby. */
class StoreShutdownTest {
  record Subscribed(String id) {}

  @Test
  void releasesTheLeaseOfAStartedProcessManager() throws InterruptedException {
    var log = new MemoryEventLog();
    var store = EventStore.over(log, JsonEvents.of(Subscribed.class));
    Decider<Input<Subscribed>, Integer, Action> idle =
        Decider.of(0, (input, state) -> List.of(), (state, action) -> state);
    var renewal = ProcessDefinition.of("renewal", idle).follows(Subscribed.class, Subscribed::id);
    WorkerAdmin admin = WorkerAdmin.processes(log);
    try (var worker = store.worker(renewal).start()) {
      worker.runOnce(Duration.ZERO);
      assertTrue(admin.list().getFirst().leased());

      store.close();

      assertFalse(admin.list().getFirst().leased());
    }
  }
}
