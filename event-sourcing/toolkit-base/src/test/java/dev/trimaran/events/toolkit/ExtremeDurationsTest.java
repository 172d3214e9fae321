package dev.trimaran.events.toolkit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Timeouts;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.process.Action;
import dev.trimaran.events.toolkit.process.Input;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.projection.JdbcDatabase;
import dev.trimaran.events.toolkit.projection.Options;
import dev.trimaran.events.toolkit.projection.Projection;
import dev.trimaran.events.toolkit.projection.Projector;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.subscription.Backoff;
import dev.trimaran.events.toolkit.subscription.Subscription;
import java.time.Duration;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The maximum duration always means "forever", and the minimum means "immediately". */
class ExtremeDurationsTest {

  record Rung(String bell) {}

  private static final Duration FOREVER = ChronoUnit.FOREVER.getDuration();
  private static final Duration LONG_AGO = Duration.ofSeconds(Long.MIN_VALUE);

  private final EventStore store = EventStore.over(new MemoryEventLog(), JsonEvents.of(Rung.class));

  private void ring() {
    store.append("bells", ExpectedRevision.ANY, List.of(new Rung("door")));
  }

  @Test
  void subscriptionsAcceptExtremeDurations() throws Exception {
    var subscription = new Subscription(store.log(), EventQuery.ALL, 0);
    assertThat(subscription.next(LONG_AGO).events()).isEmpty();
    ring();
    assertThat(subscription.next(FOREVER).events()).hasSize(1);
    assertThat(new Backoff(Duration.ofSeconds(1), FOREVER, 9).pause(3)).hasSeconds(4);
    assertThat(new Backoff(FOREVER, FOREVER, 9).pause(3)).isEqualTo(Timeouts.MAX);
  }

  @Test
  void projectionsAcceptExtremeDurations() throws Exception {
    var database = new JdbcDatabase("jdbc:h2:mem:extreme;DB_CLOSE_DELAY=-1");
    var projector =
        Projector.of(
            store.log(),
            store.events(),
            database,
            Options.DEFAULT.withLease(FOREVER),
            InstantSource.system());
    try (var async = projector.async(Projection.named("a").on(Rung.class, (event, db) -> {}));
        var inline = projector.inline(Projection.named("b").on(Rung.class, (event, db) -> {}));
        var live = projector.live(Projection.named("c").on(Rung.class, (event, db) -> {}))) {
      ring();
      for (var running : List.of(async, inline, live)) {
        assertThat(running.await(0, FOREVER)).isTrue();
        assertThat(running.await(1, LONG_AGO)).isFalse();
        assertThat(running.failure()).isEmpty();
      }
    }
  }

  @Test
  void processesAcceptExtremeDurations() throws Exception {
    List<String> expired = new ArrayList<>();
    Decider<Input<Rung>, Integer, Action> waiting =
        Decider.of(
            0,
            (input, _) -> {
              if (input instanceof Input.Expired<Rung>(var process, String deadline)) {
                expired.add(deadline);
                return List.of();
              }
              return List.of(
                  new Action.Remind("never", FOREVER), new Action.Remind("now", LONG_AGO));
            },
            (state, action) -> state);
    var definition =
        ProcessDefinition.of("waiting", waiting).follows(Rung.class, Rung::bell).lease(FOREVER);
    for (int start = 0; start < 2; start++) { // the second worker reads the deadlines from the log
      ring();
      try (var worker = store.worker(definition)) {
        assertThat(worker.runOnce(FOREVER)).isTrue();
        while (worker.runOnce(LONG_AGO)) {
          assertThat(worker.failure()).isEmpty();
        }
      }
    }
    assertThat(expired).containsExactly("now", "now");
  }
}
