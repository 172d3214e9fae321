package dev.trimaran.events.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.process.Action;
import dev.trimaran.events.toolkit.process.Action.End;
import dev.trimaran.events.toolkit.process.Action.Remember;
import dev.trimaran.events.toolkit.process.Action.Remind;
import dev.trimaran.events.toolkit.process.Action.Send;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.process.ProcessListener;
import dev.trimaran.events.toolkit.process.ProcessWorker;
import dev.trimaran.events.toolkit.process.WorkerAdmin;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.testsupport.Await;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests erasing personal data from the steps of processes, on every kind of log. */
@ParameterizedClass
@EnumSource(
    value = LogKind.class,
    names = {"MEMORY", "EMBEDDED", "POSTGRES"})
class StepSubjectsIT {
  record Visited(@Nullable String customer) {}

  record Contact(String customer, String email) {}

  record Charge() {}

  private static final Contact ADA = new Contact("c1", "ada@example.test");
  private static final Remind DUE = new Remind("due", Duration.ofDays(1));

  private final LogFixture fixture;
  private final EventStore store;
  private final List<String> reports = new ArrayList<>();
  private final List<Object> executed = new ArrayList<>();
  private Supplier<List<Action>> decision = List::of;
  private Runnable beforeCharge = () -> {};
  private int decisions;

  private final ProcessDefinition<Integer, Visited> undeclared =
      ProcessDefinition.<Integer, Visited>of(
              "visit", Decider.of(0, (input, state) -> decide(), (state, action) -> state))
          .follows(Visited.class, StepSubjectsIT::route)
          .commands(
              Contact.class,
              Decider.of(0, (command, state) -> execute(command), (state, event) -> state))
          .commands(
              Charge.class,
              Decider.of(0, (command, state) -> execute(command), (state, event) -> state));
  private final ProcessDefinition<Integer, Visited> declared =
      undeclared.subject(Contact.class, Contact::customer).subject(Charge.class, charge -> null);
  private ProcessWorker<?, ?> worker;

  StepSubjectsIT(LogKind kind) throws Exception {
    fixture = new LogFixture(kind);
    EventLog log = fixture.newLog();
    store =
        EventStore.over(
            log, JsonEvents.of(Visited.class).subject(Visited.class, Visited::customer));
    worker = newWorker(declared, 0);
  }

  @AfterEach
  void close() {
    worker.close();
    fixture.close();
  }

  private static String route(Visited visited) {
    assertThat(visited.customer()).isNotEqualTo("unroutable");
    return "1";
  }

  private List<Action> decide() {
    decisions++;
    return decision.get();
  }

  private List<Visited> execute(Object command) {
    if (command instanceof Charge) {
      beforeCharge.run();
    }
    executed.add(command);
    return List.of();
  }

  private ProcessWorker<?, ?> newWorker(ProcessDefinition<?, ?> definition, int daysLater) {
    return store
        .worker(
            definition, InstantSource.offset(InstantSource.system(), Duration.ofDays(daysLater)))
        .reportingTo(
            new ProcessListener() {
              @Override
              public void erased(
                  String process, String key, List<String> commands, List<String> deadlines) {
                reports.add(commands + " " + deadlines);
              }
            });
  }

  private void restart(ProcessDefinition<?, ?> definition, int daysLater) {
    worker.close();
    worker = newWorker(definition, daysLater);
    settle();
  }

  private void settle() {
    for (int i = 0; i < 3; i++) {
      Await.until("the worker is idle", () -> !worker.runOnce(Duration.ZERO));
    }
  }

  private void visit(Action... actions) {
    decision = () -> List.of(actions);
    visitAs(null);
  }

  private void visitAs(@Nullable String customer) {
    store.append("visits", ExpectedRevision.ANY, List.of(new Visited(customer)));
    settle();
  }

  private void assertErased(String... expectedReports) {
    assertThat(reports).containsExactly(expectedReports);
    assertThat(worker.failure()).isEmpty();
    for (RecordedEvent each : store.log().read(Read.matching(EventQuery.ALL)).events()) {
      assertThat(each.event().data()).asString().doesNotContain(ADA.email());
      assertThat(each.event().metadata()).asString().doesNotContain(ADA.email());
    }
  }

  @Test
  void aProcessErasedMidStepExecutesItsReadableCommandsAndEnds() {
    visit(new Remember(ADA), DUE);
    beforeCharge = () -> store.forget("c1");
    visit(new Send("card", new Charge()), new Send("card", new Charge()));
    visit();
    assertThat(executed).hasSize(2);
    assertThat(decisions).isEqualTo(2);
    assertErased("[] [due]");
  }

  @Test
  void anErasedDeadlineIsReportedOnceAfterARestart() {
    visit(new Send("mail", ADA), DUE);
    store.forget("c1");
    restart(declared, 2);
    WorkerAdmin.processes(store.log()).reset("visit");
    settle();
    assertThat(decisions).isEqualTo(1);
    assertErased("[] [due]");
  }

  @Test
  void anErasedCommandIsDroppedAndReported() {
    beforeCharge = () -> store.forget("c1");
    visit(new Send("card", new Charge()), new Send("mail", ADA), new End());
    assertThat(executed).containsExactly(new Charge());
    assertErased("[Contact to mail] []");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aStuckProcessEndsWhenItsStepIsErased(boolean restarts) {
    beforeCharge =
        () -> {
          throw new AssertionError("a bug");
        };
    visit(new Remember(ADA), new Send("card", new Charge()), DUE);
    assertThat(worker.stuck()).hasSize(1);
    store.forget("c1");
    if (restarts) {
      restart(declared, 0);
    }
    settle();
    assertErased("[Charge to card] [due]");
  }

  @Test
  void anErasureRetriesAFailingReadableCommandOnlyOnce() {
    visit(new Remember(ADA));
    beforeCharge =
        () -> {
          executed.add("attempt");
          throw new AssertionError("a bug");
        };
    visit(new Send("card", new Charge()));
    store.forget("c1");
    settle();
    settle();
    assertThat(executed).hasSize(2);
    assertThat(worker.stuck()).hasSize(1);
  }

  @Test
  void anErasureReleasesTheStreamOfAnUnroutableEvent() {
    visitAs("unroutable");
    assertThat(worker.stuck()).hasSize(1);
    store.forget("unroutable");
    visit();
    assertThat(decisions).isEqualTo(1);
    assertErased();
  }

  @Test
  void erasingTheFinalStepDoesNotRestartAProcess() throws Exception {
    restart(declared.ignoresEventsAfterEnd(), 0);
    visit(new Send("mail", ADA), new End());
    store.forget("c1");
    LogFixture.scavenge(store.log());
    WorkerAdmin.processes(store.log()).reset("visit");
    visit();
    assertThat(decisions).isEqualTo(1);
    assertErased();
  }

  @Test
  void aDecisionDuringTheErasureOfItsEventOrItsStateIsNotStored() {
    Supplier<List<Action>> overtaken =
        () -> {
          store.forget("c1");
          return List.of(new Send("mail", ADA));
        };
    decision = overtaken;
    visitAs("c1");
    assertErased();

    visit(new Remember(ADA));
    decision = overtaken;
    visitAs(null);
    assertThat(executed).isEmpty();
    assertErased("[] []");
  }

  @Test
  void aDecisionWithTwoSubjectsIsRejected() {
    visit(new Remember(ADA), new Remember(new Contact("c2", "bob@example.test")));
    assertThat(worker.stuck()).singleElement().asString().contains("2 data subjects", "Contact");
    assertThat(store.log().read(Read.stream("process:visit-1")).events()).isEmpty();
  }
}
