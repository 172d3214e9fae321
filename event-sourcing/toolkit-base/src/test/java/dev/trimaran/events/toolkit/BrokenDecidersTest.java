package dev.trimaran.events.toolkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.decider.Query;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.process.Action;
import dev.trimaran.events.toolkit.process.Action.Remember;
import dev.trimaran.events.toolkit.process.Action.Send;
import dev.trimaran.events.toolkit.process.Input;
import dev.trimaran.events.toolkit.process.Input.Happened;
import dev.trimaran.events.toolkit.process.Input.Refused;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.process.ProcessWorker;
import dev.trimaran.events.toolkit.process.Stuck;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.json.JsonMapper;

/** A bug in a decider fails one command, or stops one process until the bug is fixed. */
class BrokenDecidersTest {

  record Shared(int people) {}

  record Paid(String order) {}

  record Shipped(String order) {}

  record Refunded(String order) {}

  record Ship(String order) {}

  record Refund(String order) {}

  private static final Decider<Integer, Integer, Shared> CAKE =
      Decider.of(0, (people, _) -> List.of(new Shared(people)), (_, event) -> 12 / event.people());

  private final EventStore store =
      EventStore.over(
          new MemoryEventLog(),
          JsonEvents.of(Shared.class, Paid.class, Shipped.class, Refunded.class));

  @Test
  void doesNotAppendAnEventThatCannotBeAppliedToTheState() {
    store.handle("cake", CAKE, 4);
    assertThatThrownBy(() -> store.handle("cake", CAKE, 0)).isInstanceOf(ArithmeticException.class);
    assertThatThrownBy(() -> store.decide(Query.types(Shared.class), CAKE, 0))
        .isInstanceOf(ArithmeticException.class);
    assertThat(store.handle("cake", CAKE, 3).state()).isEqualTo(4);
    assertThat(store.read("cake")).containsExactly(new Shared(4), new Shared(3));
  }

  // ---- processes

  private static Object fail(Supplier<RuntimeException> reason) {
    throw reason.get();
  }

  /** Ships a paid order, and refunds it if the shipment is rejected. */
  private static ProcessDefinition<Integer, Paid> shipping(Supplier<?> step) {
    Decider<Input<Paid>, Integer, Action> shipping =
        Decider.of(
            0,
            (input, _) ->
                switch (input) {
                  case Happened(Paid(String order)) -> List.of(new Send("order", new Ship(order)));
                  case Refused(Ship(String order), var reason) ->
                      List.of(new Send("order", new Refund(order)));
                  default -> List.of();
                },
            (actions, action) -> actions + 1);
    return ProcessDefinition.<Integer, Paid>of("shipping", shipping)
        .follows(Paid.class, Paid::order)
        .commands(
            Ship.class,
            Decider.<Ship, Integer, Object>of(
                0,
                (ship, _) -> {
                  var _ = step.get();
                  return List.of(new Shipped(ship.order()));
                },
                (count, _) -> count))
        .commands(
            Refund.class,
            Decider.<Refund, Integer, Object>of(
                0, (refund, _) -> List.of(new Refunded(refund.order())), (n, _) -> n));
  }

  private static void run(ProcessWorker<?, ?> worker) throws InterruptedException {
    while (worker.runOnce(Duration.ZERO)) {
      // Runs until the worker is idle.
    }
  }

  private static List<Supplier<?>> mistakes() {
    return List.of(
        () -> fail(() -> new NullPointerException("street")),
        () -> ((Object) "text").getClass().cast(1),
        () -> new int[1][0].length + new int[0][0].length / 0,
        () -> List.of().get(3),
        () -> Optional.empty().get(),
        () -> List.of("a").remove(0),
        () -> "text".charAt(9),
        () -> Optional.empty().orElseThrow(),
        () -> LocalDate.of(2027, 2, 31),
        () -> Integer.parseInt("ten"),
        () -> Objects.checkIndex(1, 1),
        () -> JsonMapper.shared().readTree("{"),
        () -> fail(() -> withoutTrace(new IllegalStateException())));
  }

  @ParameterizedTest
  @MethodSource("mistakes")
  void aProgrammingErrorMakesTheProcessStuckUntilARetry(Supplier<?> mistake) throws Exception {
    store.append("order", ExpectedRevision.ANY, List.of(new Paid("1")));
    List<Stuck> reported = new ArrayList<>();
    try (var worker = store.worker(shipping(mistake)).onStuck(reported::add)) {
      run(worker);
      assertThat(worker.stuck()).extracting(Stuck::key).containsExactly("1");
      assertThat(reported).isEqualTo(worker.stuck());
      assertThat(worker.failure()).get().asString().contains("process 1 of shipping is stuck");
    }
    assertThat(store.read("order")).containsExactly(new Paid("1"));

    try (var fixed = store.worker(shipping(() -> 0))) {
      run(fixed);
      assertThat(fixed.failure()).isPresent();
      assertThat(fixed.retry("1")).isTrue();
      assertThat(fixed.failure()).isEmpty();
    }
    assertThat(store.read("order")).containsExactly(new Paid("1"), new Shipped("1"));
  }

  private static List<Supplier<?>> refusals() {
    return List.of(
        () -> fail(() -> new IllegalStateException("no address")),
        () -> fail(() -> new IllegalArgumentException("no address")),
        () -> fail(() -> new NoSuchElementException("no such order")),
        () -> fail(() -> new UnsupportedOperationException("not to islands")),
        () -> fail(() -> new IllegalArgumentException("no such day", new DateTimeException("31"))),
        () -> fail(() -> withoutTrace(new Overdrawn())),
        () -> Optional.empty().orElseThrow(() -> new IllegalStateException("no address")),
        () -> Optional.empty().orElseThrow(IllegalStateException::new),
        () -> Optional.empty().orElseThrow(NoSuchElementException::new));
  }

  static final class Overdrawn extends ArithmeticException {
    private static final long serialVersionUID = 1;
  }

  private static RuntimeException withoutTrace(RuntimeException exception) {
    exception.setStackTrace(new StackTraceElement[0]);
    return exception;
  }

  @ParameterizedTest
  @MethodSource("refusals")
  void anApplicationExceptionRejectsTheCommand(Supplier<?> refusal) throws Exception {
    store.append("order", ExpectedRevision.ANY, List.of(new Paid("1")));
    try (var worker = store.worker(shipping(refusal))) {
      run(worker);
      assertThat(worker.stuck()).isEmpty();
    }
    assertThat(store.read("order")).containsExactly(new Paid("1"), new Refunded("1"));
  }

  @Test
  void aProcessThatChangesItsStateInPlaceIsStuck() throws Exception {
    store.append("order", ExpectedRevision.ANY, List.of(new Paid("1")));
    Decider<Input<Paid>, Set<Action>, Action> collecting =
        Decider.of(
            new HashSet<>(),
            (input, seen) -> List.of(new Remember(new Paid("any"))),
            (seen, action) -> {
              seen.add(action);
              return seen;
            });
    var definition =
        ProcessDefinition.of("collecting", collecting)
            .follows(Paid.class, Paid::order)
            .remembers(Paid.class);
    try (var worker = store.worker(definition)) {
      run(worker);
      worker.retry("1");
      assertThat(worker.stuck()).singleElement().asString().contains("must be immutable");
    }
  }

  @Test
  void aCommandOnAStreamWithAForeignEventNamesTheStream() throws Exception {
    store.append("order", ExpectedRevision.ANY, List.of(new Paid("1")));
    Decider<Input<Paid>, Integer, Action> sending =
        Decider.of(0, (input, _) -> List.of(new Send("order", new Ship("1"))), (n, _) -> n);
    Decider<Ship, Integer, Shipped> counting =
        Decider.of(0, (ship, count) -> List.of(), (count, shipped) -> count + 1);
    var definition =
        ProcessDefinition.of("sending", sending)
            .follows(Paid.class, Paid::order)
            .commands(Ship.class, counting);
    try (var worker = store.worker(definition)) {
      run(worker);
      assertThat(worker.stuck()).singleElement().asString().contains("(Paid) of stream order");
    }
  }

  @Test
  void doesNotAppendAStepThatCannotBeAppliedToTheProcess() throws Exception {
    store.append("order", ExpectedRevision.ANY, List.of(new Paid("1")));
    for (int divisor : new int[] {0, 1}) {
      Decider<Input<Paid>, Integer, Action> counting =
          Decider.of(
              0,
              (input, _) ->
                  input instanceof Happened<Paid>(Paid paid)
                      ? List.of(new Remember(paid))
                      : List.of(),
              (actions, action) -> (actions + 1) / divisor);
      var definition =
          ProcessDefinition.<Integer, Paid>of("counting", counting)
              .follows(Paid.class, Paid::order)
              .remembers(Paid.class);
      try (var worker = store.worker(definition)) {
        run(worker);
        assertThat(worker.stuck()).hasSize(1);
        assertThat(store.log().read(Read.stream("process:counting-1")).events()).isEmpty();
        assertThat(worker.retry("1")).isEqualTo(divisor == 1);
      }
    }
  }
}
