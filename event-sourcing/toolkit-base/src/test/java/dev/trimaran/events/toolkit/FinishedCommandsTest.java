package dev.trimaran.events.toolkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ForwardingEventLog;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.process.Action;
import dev.trimaran.events.toolkit.process.Action.End;
import dev.trimaran.events.toolkit.process.Action.Send;
import dev.trimaran.events.toolkit.process.Input;
import dev.trimaran.events.toolkit.process.Input.Happened;
import dev.trimaran.events.toolkit.process.Input.Refused;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.process.ProcessListener;
import dev.trimaran.events.toolkit.process.ProcessWorker;
import dev.trimaran.events.toolkit.process.WorkerAdmin;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.testsupport.Await;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rules 9 and 13 of docs/internals/toolkit.md. */
class FinishedCommandsTest {

  /** Makes the process send commands, whose names determine their outcomes. */
  record Asked(List<String> commands) {}

  record Command(String name) {}

  record Done() {}

  /** Stores the records of a worker as release 0.5.0 does. */
  private static final class EarlierRelease extends ForwardingEventLog {
    EarlierRelease(EventLog log) {
      super(log);
    }

    @Override
    public AppendResult append(Append append) {
      var write = append.writes().getFirst();
      if (!write.stream().equals("process:desk-1")) {
        return super.append(append);
      }
      ProposedEvent event = write.events().getFirst();
      byte[] data =
          new String(event.data(), StandardCharsets.UTF_8)
              .replace("\"origin\"", "\"unknown\"")
              .replace("\"outcome\"", "\"ignored\"")
              .getBytes(StandardCharsets.UTF_8);
      return super.append(
          Append.to(
              write.stream(),
              write.expected(),
              List.of(
                  new ProposedEvent(
                      event.id(),
                      event.type(),
                      event.contentType(),
                      data,
                      event.metadata(),
                      event.tags()))));
    }
  }

  private static final JsonEvents EVENTS = JsonEvents.of(Asked.class, Done.class);

  private volatile Instant now = Instant.now();
  private final FailingLog log = new FailingLog(new MemoryEventLog(() -> now));
  private final EventStore store = EventStore.over(log, EVENTS);
  private final WorkerAdmin admin = WorkerAdmin.processes(log);
  private final List<String> executed = new CopyOnWriteArrayList<>();
  private final List<String> reasons = new CopyOnWriteArrayList<>();
  private volatile boolean isBroken = true;

  private final ProcessDefinition<Integer, Asked> desk =
      ProcessDefinition.<Integer, Asked>of(
              "desk", Decider.of(0, (input, state) -> decide(input), (state, action) -> state))
          .follows(Asked.class, asked -> "1")
          .commands(
              Command.class,
              Decider.of(0, (command, state) -> execute(command.name()), (state, event) -> state));

  private List<Action> decide(Input<Asked> input) {
    if (input instanceof Refused(Command(String name), var reason) && name.equals("unexpected")) {
      failIfBroken();
      reasons.add(reason);
    }
    if (!(input instanceof Happened(Asked(List<String> commands)))) {
      return List.of();
    }
    if (commands.isEmpty()) {
      failIfBroken();
    }
    return commands.stream()
        .<Action>map(name -> name.equals("end") ? new End() : new Send(name, new Command(name)))
        .toList();
  }

  private List<Done> execute(String name) {
    if (name.equals("broken")) {
      failIfBroken();
    }
    executed.add(name);
    if (name.endsWith("outage")) {
      log.failing = "process:desk-1";
    }
    if (name.startsWith("rejected") || name.equals("unexpected")) {
      throw new IllegalStateException("no funds");
    }
    return name.equals("effective") ? List.of(new Done()) : List.of();
  }

  private void failIfBroken() {
    if (isBroken) {
      throw new AssertionError("a bug");
    }
  }

  private void ask(String... commands) {
    store.append("inbox", ExpectedRevision.ANY, List.of(new Asked(List.of(commands))));
  }

  private static ProcessWorker<?, ?> settle(ProcessWorker<?, ?> worker) {
    for (int i = 0; i < 3; i++) {
      Await.until("the worker is idle", () -> !worker.runOnce(Duration.ZERO));
    }
    return worker;
  }

  private void runEarlierRelease() {
    settle(EventStore.over(new EarlierRelease(log), EVENTS).worker(desk)).close();
  }

  private void fixAnd(String operations) {
    isBroken = false;
    for (String operation : operations.split(",", -1)) {
      switch (operation) {
        case "retry" -> admin.retry("desk", "1");
        case "skip" -> admin.skip("desk", "1");
        case "reset" -> admin.reset("desk");
        case "delete" -> admin.delete("desk");
        case "fromNow" -> settle(store.worker(desk.fromNow())).close();
        default -> settle(store.worker(desk)).close();
      }
    }
    settle(store.worker(desk)).close();
    assertThat(admin.status("desk").stuck()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"retry", "reset", "reset,reset", "reset,run,reset", "delete", "delete,fromNow"})
  void aStuckStepContinuesWithItsFailedCommand(String operations) {
    ask("first");
    ask("empty", "rejected", "effective", "broken", "last");
    settle(store.worker(desk)).close();
    log.delete("effective", ExpectedRevision.ANY);
    fixAnd(operations);
    assertThat(executed)
        .containsExactly("first", "empty", "rejected", "effective", "broken", "last");
  }

  @ParameterizedTest
  @ValueSource(strings = {"retry", "skip", "reset", "delete"})
  void aFailedDecisionDoesNotReopenThePreviousStep(String operations) {
    ask("empty", "effective");
    ask();
    settle(store.worker(desk)).close();
    log.delete("effective", ExpectedRevision.ANY);
    fixAnd(operations);
    assertThat(executed).containsExactly("empty", "effective");
  }

  @ParameterizedTest
  @ValueSource(strings = {"retry", "skip", "reset", "reset,run,delete", "delete"})
  void theFinishedStepsOfAnEarlierReleaseStayFinished(String operations) {
    ask("first");
    ask("empty", "rejected");
    ask();
    runEarlierRelease();
    fixAnd(operations);
    assertThat(executed).containsExactly("first", "empty", "rejected");
  }

  @ParameterizedTest
  @ValueSource(strings = {"retry", "reset", "reset,delete", "delete,fromNow"})
  void anUnfinishedCommandOfAnEarlierReleaseIsExecuted(String operations) {
    ask("first");
    ask("rejected", "broken");
    runEarlierRelease();
    fixAnd(operations);
    assertThat(executed).containsExactly("first", "rejected", "broken");
  }

  @ParameterizedTest
  @ValueSource(strings = {"retry", "reset", "delete,fromNow"})
  void aRejectionThatTheProcessCouldNotHandleIsDeliveredAgain(String operations) {
    ask("unexpected", "empty", "unexpected");
    settle(store.worker(desk)).close();
    fixAnd(operations);
    assertThat(executed).containsExactly("unexpected", "empty", "unexpected");
    assertThat(reasons).containsExactly("no funds", "no funds");
  }

  @Test
  void aRejectionThatMayQuotePersonalDataStaysInMemory() {
    ask("unexpected", "empty");
    try (var worker = settle(store.worker(desk.subject(Command.class, command -> "c1")))) {
      isBroken = false;
      assertThat(worker.retry("1")).isTrue();
    }
    assertThat(executed).containsExactly("unexpected", "empty");
    assertThat(reasons).containsExactly("no funds");
    assertThat(log.read(Read.stream("process:desk-1")).events())
        .allSatisfy(each -> assertThat(each.event().data()).asString().doesNotContain("no funds"));
  }

  @Test
  void releasingHeldDeadlinesRepeatsNoCommand() {
    var timed =
        ProcessDefinition.<Integer, Asked>of(
                "desk",
                Decider.<Input<Asked>, Integer, Action>of(
                    0,
                    (input, actions) ->
                        actions == 0
                            ? List.of(
                                decide(input).getFirst(),
                                new Action.Remind("due", Duration.ofHours(1)))
                            : List.of(),
                    (actions, action) -> actions + 1))
            .follows(Asked.class, asked -> asked.commands().getFirst())
            .commands(
                Command.class,
                Decider.of(
                    0, (command, state) -> execute(command.name()), (state, event) -> state));
    store.append("unroutable", ExpectedRevision.ANY, List.of(new Asked(List.of())));
    // The second event of each process waits, so the reread begins before the second process.
    for (String process : List.of("first", "first", "effective", "effective")) {
      now = now.plus(Duration.ofDays(1));
      ask(process);
    }
    try (var worker = settle(store.worker(timed, () -> now))) {
      log.delete("effective", ExpectedRevision.ANY);
      admin.skip("desk", "stream:unroutable");
      assertThat(settle(worker).stuck()).isEmpty();
    }
    assertThat(executed).containsExactly("first", "effective");
  }

  @ParameterizedTest
  @ValueSource(strings = {"outage", "rejected in an outage"})
  void anOutageBeforeTheOutcomeIsStoredRepeatsNoCommand(String command) {
    ask(command, "last");
    try (var worker = store.worker(desk)) {
      assertThatThrownBy(() -> worker.runOnce(Duration.ZERO)).isInstanceOf(EventLogException.class);
      log.failing = "none";
      settle(worker);
    }
    assertThat(executed).containsExactly(command, "last");
  }

  @Test
  void aRejectionAfterTheProcessHasEndedIsReportedOnce() {
    List<Throwable> failures = new ArrayList<>();
    ask("rejected", "end");
    try (var worker = store.worker(desk)) {
      worker.reportingTo(
          new ProcessListener() {
            @Override
            public void failed(String process, Throwable reason) {
              failures.add(reason);
            }
          });
      settle(worker);
      admin.reset("desk");
      assertThat(settle(worker).failure()).isEmpty();
    }
    assertThat(failures)
        .singleElement()
        .asString()
        .contains("Command", "process 1 of desk", "no funds");
    assertThat(executed).containsExactly("rejected");
  }

  @Test
  void aListenerCanWaitForARetryThatReportsARejection() {
    List<String> reports = new CopyOnWriteArrayList<>();
    ask("broken", "rejected", "end");
    try (var worker = store.worker(desk)) {
      worker.reportingTo(
          new ProcessListener() {
            @Override
            public void failed(String process, Throwable reason) {
              isBroken = false;
              reports.add("retried: " + worker.retry("1"));
            }

            @Override
            public void rejected(String process, String key, Object command, String reason) {
              reports.add(reason);
            }
          });
      worker.start();
      Await.until("both reports have arrived", () -> reports.size() == 2);
    }
    assertThat(reports).containsExactly("retried: true", "no funds");
  }
}
