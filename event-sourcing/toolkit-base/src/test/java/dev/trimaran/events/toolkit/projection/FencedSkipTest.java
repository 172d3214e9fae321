package dev.trimaran.events.toolkit.projection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.subscription.Backoff;
import java.sql.Connection;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class FencedSkipTest {
  record Paid(int number) {}

  @Test
  void aFormerOwnerDoesNotSkipASecondEvent() throws Exception {
    var store = EventStore.over(new MemoryEventLog(), JsonEvents.of(Paid.class));
    store.append("order", ExpectedRevision.ANY, List.of(new Paid(1), new Paid(2)));
    var database = new JdbcDatabase("jdbc:h2:mem:" + UUID.randomUUID());
    var projection =
        Projection.named("shop")
            .independentStreams()
            .on(
                Paid.class,
                (event, db) -> {
                  throw new IllegalStateException("broken");
                });
    try (Connection db = database.getConnection()) {
      var options = new Options(Duration.ofMinutes(1), 10, Backoff.NONE);
      var projector =
          Projector.of(store.log(), store.events(), database, options, InstantSource.system());
      try (var running = projector.inline(projection)) {
        ProjectionWorkers.awaitPassed(running, 1);
      }
      OwnedProjection paused = projector.adapter(projection, 1);
      Ownership former = paused.generations.acquireByForce(projection, "paused");
      assertThatThrownBy(() -> projector.skip(projection, "order"))
          .isInstanceOf(ProjectionException.class);

      var task = new ProjectionTask(paused.context, projection, former);
      try (var retries =
          new RequestedRetries(task, paused.waits, paused.context.newMonitor(projection))) {
        assertThatThrownBy(() -> retries.retry("order", true)).isInstanceOf(FencedException.class);
      }

      assertThat(Quarantine.skipped(db, "shop"))
          .containsExactly(new Quarantine.Skipped("order", 0));
    }
  }
}
