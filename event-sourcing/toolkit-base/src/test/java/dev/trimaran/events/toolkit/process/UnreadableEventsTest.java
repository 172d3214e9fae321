package dev.trimaran.events.toolkit.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ForwardingEventLog;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.StreamAppend;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.process.checkpoint.FinishedSteps;
import dev.trimaran.events.toolkit.process.checkpoint.ProcessProgress;
import dev.trimaran.events.toolkit.process.checkpoint.StoredStuck;
import dev.trimaran.events.toolkit.process.checkpoint.WorkerLog;
import dev.trimaran.events.toolkit.process.steps.StepHistory;
import dev.trimaran.events.toolkit.process.steps.StepLog;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.worker.core.Settings;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests rules 10 and 11 of docs/internals/toolkit.md for process managers. Only the new definition
 * can read {@link Paid}.
 */
class UnreadableEventsTest {
  sealed interface Event {
    String order();
  }

  record Placed(String order) implements Event {}

  record Noted(String order, String text) implements Event {}

  record Paid(String order) implements Event {}

  record Fact(String text) {}

  private static final JsonEvents OLD = JsonEvents.of(Event.class);
  private static final JsonEvents NEW = OLD.changed("Paid", 1, data -> {});

  private Instant now = Instant.EPOCH;
  private int reads;

  /** A former holder passes the fence if a log without a guard has lost its claim. */
  private boolean checksHolder = true;

  private final EventLog log =
      new ForwardingEventLog(new MemoryEventLog(() -> now)) {
        @Override
        public Page read(Read read) {
          reads++;
          return super.read(read);
        }

        @Override
        public AppendResult append(Append append) {
          List<StreamAppend> writes = new ArrayList<>(append.writes());
          writes.removeIf(write -> !checksHolder && write.events().isEmpty());
          return super.append(new Append(writes, append.condition()));
        }
      };
  private final WorkerLog streams = new WorkerLog(log, WorkerLog.Kind.PROCESS, "shop");
  private final WorkerAdmin admin = WorkerAdmin.processes(log);
  private final List<String> inputs = new ArrayList<>();
  private final Set<String> failing = new HashSet<>();

  /** Runs once, in the next call for a deadline. */
  private Runnable pause = () -> {};

  private List<Action> decide(Input<Event> input, int state) {
    if (input instanceof Input.Happened(Placed _)) {
      return List.of(new Action.Remind("unpaid", Duration.ofDays(7)));
    } else if (input instanceof Input.Happened(Paid(String order))) {
      inputs.add(order + " paid");
      return List.of(new Action.Cancel("unpaid"));
    } else if (input instanceof Input.Happened(Noted(String order, String text))) {
      if (failing.contains(text)) {
        throw new IllegalStateException("broken");
      }
      inputs.add(order + " " + text);
      return text.equals("audit") ? List.of(new Action.Send("ledger", new Fact(text))) : List.of();
    } else if (input instanceof Input.Expired(String order, String _)) {
      Runnable once = pause;
      pause = () -> {};
      once.run();
      inputs.add(order + " expired");
    }
    return List.of();
  }

  private ProcessWorker<Integer, Event> worker(JsonEvents events) {
    Decider<Input<Event>, Integer, Action> decider =
        Decider.of(0, this::decide, (state, action) -> state);
    Decider<Fact, Integer, Event> ledger =
        Decider.of(0, (command, state) -> List.of(), (state, event) -> state);
    return EventStore.over(log, events)
        .worker(
            ProcessDefinition.of("shop", decider)
                .follows(Event.class, Event::order)
                .commands(Fact.class, ledger),
            () -> now);
  }

  private void write(int day, String stream, Event... events) {
    now = Instant.EPOCH.plus(Duration.ofDays(day));
    EventStore.over(log, NEW).append(stream, ExpectedRevision.ANY, List.of(events));
  }

  private static void drain(ProcessWorker<?, ?> worker) throws InterruptedException {
    for (int idle = 0; idle < 3; ) {
      idle = worker.runOnce(Duration.ZERO) ? 0 : idle + 1;
    }
  }

  /** Runs a new lease holder, and returns the inputs that it has delivered. */
  private List<String> run(JsonEvents events) throws InterruptedException {
    inputs.clear();
    try (var worker = worker(events)) {
      drain(worker);
    }
    return inputs;
  }

  private ProcessProgress checkpoint() {
    return WorkerLog.decode(streams.lease().events().getFirst(), ProcessProgress.class);
  }

  private void holdTwoOrders() throws InterruptedException {
    write(0, "orders", new Placed("a"), new Placed("b"));
    write(1, "bank", new Paid("a"));
    write(2, "notes", new Noted("b", "early"));
    write(8, "notes", new Noted("a", "late"), new Noted("b", "late"), new Noted("c", "other"));
    write(9, "bank", new Noted("b", "last"));
    assertThat(run(OLD)).containsExactly("b early", "c other");
  }

  @Test
  void aNewLeaseHolderDeliversTheWaitingInputsInTimeOrder() throws InterruptedException {
    holdTwoOrders();
    assertThat(run(OLD)).isEmpty();

    assertThat(run(NEW)).containsExactly("a paid", "b expired", "a late", "b late", "b last");
    assertThat(checkpoint().stuck()).isEmpty();
  }

  @Test
  void reportsTheEventAndCountsNoWaitingProcessAsStuck() throws InterruptedException {
    holdTwoOrders();
    String text = "all deadlines after 1970-01-02T00:00:00Z wait until the event at position 2";

    assertThat(admin.status("shop").stuck()).singleElement().asString().contains(text);
    assertThat(admin.status("shop").missedTypes()).isEmpty();
    assertThat(Objects.requireNonNull(checkpoint().details()).dueUs()).isEqualTo(Settings.NEVER);
    try (var worker = worker(OLD)) {
      drain(worker);
      assertThat(worker.failure().orElseThrow()).hasMessageContainingAll("stream:bank", text);
    }
  }

  @Test
  void aSkippedEventStaysSkippedWhenTheLogIsReadAgain() throws InterruptedException {
    holdTwoOrders();
    write(10, "cards", new Paid("b"));
    run(OLD);
    admin.skip("shop", "stream:cards");
    assertThat(run(OLD)).isEmpty();

    admin.skip("shop", "stream:bank");
    assertThat(run(NEW)).containsExactly("a expired", "b expired", "a late", "b late", "b last");
  }

  @Test
  void aSkipReleasesTheDeadlinesUpToTheNextUnreadableEvent() throws InterruptedException {
    write(0, "orders", new Placed("a"));
    write(1, "bank", new Paid("x"));
    write(3, "orders", new Placed("b"));
    write(8, "bank", new Paid("b"));
    write(20, "notes", new Noted("a", "late"), new Noted("b", "late"));
    assertThat(run(OLD)).isEmpty();

    admin.skip("shop", "stream:bank");
    assertThat(run(OLD)).containsExactly("a expired", "a late");
    assertThat(run(NEW)).containsExactly("b paid", "b late");
  }

  @Test
  void eventsStayInOrderWhenTheClockGoesBack() throws InterruptedException {
    holdTwoOrders();
    write(6, "notes", new Noted("a", "later"));

    assertThat(run(OLD)).isEmpty();
    assertThat(run(NEW)).containsSubsequence("a late", "a later");
  }

  @Test
  void aRetriedProcessWaitsForAnEventOfItsBacklogAfterARollback() throws InterruptedException {
    failing.add("bad");
    write(0, "orders", new Placed("a"), new Noted("a", "bad"));
    write(1, "bank", new Paid("a"));
    write(8, "notes", new Noted("a", "late"));
    run(NEW);
    failing.clear();
    admin.retry("shop", "a");

    assertThat(run(OLD)).containsExactly("a bad");
    assertThat(checkpoint().stuck()).extracting(StoredStuck::key).containsExactly("stream:bank");
    assertThat(run(NEW)).containsExactly("a paid", "a late");
  }

  @Test
  void aNewLeaseHolderRetriesOnlyProcessesStuckOnUnreadableData() throws InterruptedException {
    failing.add("bad");
    write(0, "ledger", new Paid("x"));
    write(0, "notes", new Noted("a", "audit"), new Noted("a", "next"), new Noted("b", "bad"));
    assertThat(run(OLD)).containsExactly("a audit");
    failing.clear();

    assertThat(run(NEW)).containsExactly("x paid", "a next");
    assertThat(checkpoint().stuck()).extracting(StoredStuck::key).containsExactly("b");
  }

  @Test
  void aCheckpointOfAnEarlierReleaseHoldsNoDeadlineAndLosesNoInput() throws InterruptedException {
    holdTwoOrders();
    var details = Objects.requireNonNull(checkpoint().details());
    var rewritten =
        checkpoint().with("", ProcessProgress.Details.of(details.types(), details.missed()));
    streams.writeLease(UUID.randomUUID(), ExpectedRevision.ANY, rewritten, null);

    assertThat(run(OLD)).containsExactly("a expired", "b expired", "a late", "b late");
    assertThat(admin.status("shop").stuck()).singleElement().asString().contains("do not wait");
    assertThat(run(NEW)).containsExactly("a paid", "b last");
  }

  @Test
  void waitingEventsSurviveTheLossOfTheCheckpointThatReleasedThem() throws InterruptedException {
    holdTwoOrders();
    ProcessProgress holding = checkpoint();
    failing.add("late");
    assertThat(run(NEW)).containsExactly("a paid", "b expired");
    failing.clear();
    streams.writeLease(UUID.randomUUID(), ExpectedRevision.ANY, holding, null);

    assertThat(run(NEW)).containsExactly("a late", "b late", "b last");
  }

  @Test
  void anInstanceThatReadsNewerVersionsTakesOverAndStaysActive() throws InterruptedException {
    try (var old = worker(OLD);
        var upgraded = worker(NEW);
        var late = worker(OLD)) {
      drain(old);
      drain(upgraded);
      write(0, "bank", new Paid("a"));
      for (var worker : List.of(old, upgraded, late, old, upgraded)) {
        drain(worker);
      }
      assertThat(upgraded.isActive()).isTrue();
      assertThat(inputs).containsExactly("a paid");
    }
  }

  @Test
  void waitingEventsSurviveAStepThatAPausedFormerHolderStoresLate() throws InterruptedException {
    write(0, "orders", new Placed("b"));
    write(1, "bank", new Paid("a"));
    write(8, "notes", new Noted("b", "late"));
    checksHolder = false;
    var paused = worker(NEW);
    var old = worker(OLD);
    pause = () -> drainForMinutes(old);
    while (!inputs.contains("b expired")) {
      paused.runOnce(Duration.ZERO);
    }
    write(9, "notes", new Noted("c", "other"));
    drainForMinutes(old);
    old.close();
    drainForMinutes(paused);
    paused.close();

    assertThat(inputs).contains("b late");
  }

  @Test
  void aFormerHolderStoresNoStep() throws InterruptedException {
    write(0, "orders", new Placed("b"));
    write(1, "bank", new Paid("a"));
    now = now.plus(Duration.ofDays(8));
    try (var paused = worker(NEW);
        var old = worker(OLD)) {
      pause = () -> drainForMinutes(old);
      while (!inputs.contains("b expired")) {
        paused.runOnce(Duration.ZERO);
      }
      assertThat(log.read(Read.stream("process:shop-b")).events()).hasSize(1);
    }
  }

  @Test
  void aLaterStepDoesNotProveThatAQueuedProcessHasFinishedItsCommands()
      throws InterruptedException {
    write(0, "notes", new Noted("a", "audit"), new Noted("a", "audit"));
    run(OLD);
    var history = new StepHistory(new StepLog(log, "shop"), "a", name -> name);
    history.catchUp();
    var queued = Map.of("a", new FinishedSteps.Failure(0, null, true));

    assertThat(new FinishedSteps(history.end(), 0, queued).before(history)).isZero();

    long first = history.stepsFrom(0).iterator().next().position();
    var stuck = Map.of("a", new FinishedSteps.Failure(0, null, false));
    assertThat(new FinishedSteps(history.end(), 0, stuck).before(history)).isGreaterThan(first);
    history.write(new StepLog.Outcome(List.of(), Map.of(), null, first));
    assertThat(new FinishedSteps(history.end(), 0, stuck).before(history)).isEqualTo(first);
  }

  /** Runs a worker for long enough to take the lease of an unresponsive holder. */
  private void drainForMinutes(ProcessWorker<?, ?> worker) {
    try {
      for (int minute = 0; minute < 5; minute++) {
        drain(worker);
        now = now.plusSeconds(60);
      }
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  void resumingWaitingProcessesLoadsEachOtherProcessOnce() throws InterruptedException {
    holdTwoOrders();
    for (int i = 0; i < 300; i++) {
      write(10, "notes", new Noted("other" + i, "text"));
    }
    run(OLD);
    reads = 0;

    assertThat(run(NEW)).hasSize(5);
    assertThat(reads).isLessThan(150 + 2 * 300);
  }

  @Test
  @Tag("slow")
  void waitingProcessesNeitherPauseTheWorkerNorEnlargeTheCheckpoint() throws InterruptedException {
    int count = 5 * Settings.MAX_STUCK;
    write(0, "bank", new Paid("x"));
    for (int i = 0; i < count; i++) {
      write(0, "orders", new Placed("o" + i));
    }
    for (int i = 0; i < count; i++) {
      write(8, "notes", new Noted("o" + i, "late"));
    }
    write(8, "notes", new Noted("c", "other"));

    assertThat(run(OLD)).containsExactly("c other");
    assertThat(streams.lease().events().getFirst().event().data()).hasSizeLessThan(2_000);
    assertThat(run(NEW)).hasSize(1 + 2 * count);
  }

  @Test
  @Tag("slow")
  void aNewLeaseHolderResumesAWorkerPausedByUnreadableEvents() throws InterruptedException {
    int count = Settings.MAX_STUCK + 5;
    for (int i = 0; i < count; i++) {
      write(0, "bank" + i, new Paid("o" + i));
    }

    assertThat(run(OLD)).isEmpty();
    assertThat(run(NEW)).hasSize(count);
    assertThat(checkpoint().stuck()).isEmpty();
  }
}
