package dev.trimaran.events.toolkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.memory.ManualClock;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.process.Action;
import dev.trimaran.events.toolkit.process.Action.Cancel;
import dev.trimaran.events.toolkit.process.Action.Remind;
import dev.trimaran.events.toolkit.process.Action.Send;
import dev.trimaran.events.toolkit.process.Input;
import dev.trimaran.events.toolkit.process.Input.Expired;
import dev.trimaran.events.toolkit.process.Input.Happened;
import dev.trimaran.events.toolkit.process.Input.Refused;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Deadlines that {@link Remind#at} sets. */
class DeadlineInstantsTest {
  record Started() {}

  record Charge() {}

  private static final Instant NOW = Instant.parse("2026-06-01T00:00:00Z");
  private final ManualClock clock = new ManualClock(NOW);
  private final MemoryEventLog log = new MemoryEventLog(clock);
  private final EventStore store = EventStore.over(log, JsonEvents.of(Started.class));
  private final Map<String, List<Action>> script = new HashMap<>();
  private final List<String> inputs = new ArrayList<>();
  private final Set<Action> evolved = new HashSet<>();
  private final ProcessDefinition<Integer, Started> definition =
      ProcessDefinition.<Integer, Started>of("plan", Decider.of(0, this::decide, this::evolve))
          .follows(Started.class, started -> "1")
          .commands(
              Charge.class, Decider.of(0, DeadlineInstantsTest::charge, (state, event) -> state));

  private static List<Started> charge(Charge charge, int state) {
    throw new IllegalStateException("declined");
  }

  private List<Action> decide(Input<Started> input, int state) {
    inputs.add(
        switch (input) {
          case Happened(var event) -> "start";
          case Expired(String process, String name) -> name;
          case Refused(Object command, String reason) -> reason;
        });
    return script.getOrDefault(inputs.getLast(), List.of());
  }

  private int evolve(int state, Action action) {
    evolved.add(action);
    return state;
  }

  private static Action onDay(String name, int day) {
    return Remind.at(name, NOW.plus(Duration.ofDays(day)));
  }

  private void start(Action... actions) {
    script.put("start", List.of(actions));
    store.append("plans", ExpectedRevision.ANY, List.of(new Started()));
  }

  /** Returns the inputs of a new worker. */
  private List<String> afterDays(int days) throws InterruptedException {
    inputs.clear();
    clock.advance(Duration.ofDays(days));
    try (var worker = store.worker(definition, clock)) {
      while (worker.runOnce(Duration.ZERO)) {}
      assertThat(worker.stuck()).isEmpty();
    }
    return inputs;
  }

  @Test
  void pastDeadlinesExpireInTimeOrderAndDelaysCountFromTheEvent() throws Exception {
    script.put(
        "z", List.of(onDay("y", -20), onDay("x", -5), new Remind("grace", Duration.ofDays(2))));
    script.put("a", List.of(new Cancel("x")));
    start(onDay("a", -10), onDay("z", -30));
    assertThat(afterDays(1)).containsExactly("start", "z", "y", "a");
    assertThat(afterDays(1)).containsExactly("grace");
  }

  @Test
  void aRejectionCancelsAPastDeadlineThatWouldExpireNext() throws Exception {
    script.put("z", List.of(new Send("card", new Charge())));
    script.put("declined", List.of(new Cancel("y")));
    start(onDay("a", -10), onDay("y", -20), onDay("z", -30));
    assertThat(afterDays(0)).containsExactly("start", "z", "declined", "a");
  }

  @Test
  void aRejectionReplacesARelativeDeadlineWithAnAbsoluteOne() throws Exception {
    script.put("declined", List.of(onDay("retry", 5)));
    start(new Remind("retry", Duration.ofDays(1)), new Send("card", new Charge()));
    assertThat(afterDays(4)).containsExactly("start", "declined");
    assertThat(afterDays(1)).containsExactly("retry");
  }

  @Test
  void storesTheEarliestAndTheLatestInstant() throws Exception {
    start(
        Remind.at("never", Instant.MAX), Remind.at("first", Instant.MIN), onDay("later", 400_000));
    assertThat(afterDays(0)).containsExactly("start", "first");
    evolved.clear();
    assertThat(afterDays(400_000)).containsExactly("later");
    assertThat(evolved).containsExactlyInAnyOrderElementsOf(script.get("start"));
  }

  @Test
  void storesTheDelayAndTheDueTimeOfAnInstant() throws Exception {
    start(onDay("renew", 3));
    afterDays(1);
    byte[] step = log.read(Read.stream("process:plan-1")).events().getFirst().event().data();
    assertThat(new String(step, UTF_8))
        .contains("\"after\":\"PT72H\"", "\"due\":\"2026-06-04T00:00:00Z\"");
  }
}
