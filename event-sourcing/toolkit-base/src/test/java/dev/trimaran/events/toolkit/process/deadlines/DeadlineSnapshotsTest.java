package dev.trimaran.events.toolkit.process.deadlines;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.context.EventContext;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ForwardingEventLog;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.memory.ManualClock;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.process.Action;
import dev.trimaran.events.toolkit.process.Input;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.process.WorkerAdmin;
import dev.trimaran.events.toolkit.process.checkpoint.ProcessProgress;
import dev.trimaran.events.toolkit.process.checkpoint.WorkerLog;
import dev.trimaran.events.toolkit.process.steps.StepLog;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DeadlineSnapshotsTest {
  sealed interface Event {
    String id();
  }

  record Reminded(String id, String name, int days) implements Event {}

  record Canceled(String id, String name) implements Event {}

  private static final String SNAPSHOTS = "process:plan:deadlines:";
  private static final int HISTORY = 200;

  /** Counts the steps that reads return, and lets a test intercept appends or lose the tail. */
  private final class ObservedLog extends ForwardingEventLog {
    final List<Append> appends = new ArrayList<>();
    MemoryEventLog current = new MemoryEventLog(clock);
    Consumer<ProposedEvent> beforeAppend = event -> {};
    long stepsRead;

    ObservedLog() {
      super(new MemoryEventLog(clock));
    }

    @Override
    public AppendResult append(Append append) {
      append.writes().forEach(write -> write.events().forEach(beforeAppend));
      appends.add(append);
      return current.append(append);
    }

    @Override
    public Page read(Read read) {
      Page page = current.read(read);
      stepsRead += page.events().stream().filter(each -> each.type().equals("ProcessStep")).count();
      return page;
    }

    void loseAppendsFrom(int index) {
      appends.subList(index, appends.size()).clear();
      current = new MemoryEventLog(clock);
      appends.forEach(current::append);
    }
  }

  private final ManualClock clock = new ManualClock(Instant.parse("2030-01-01T00:00:00Z"));
  private final ObservedLog log = new ObservedLog();
  private final JsonEvents json = JsonEvents.of(Event.class);
  private final EventStore store = EventStore.over(log, json);
  private final WorkerLog streams = new WorkerLog(log, WorkerLog.Kind.PROCESS, "plan");
  private final List<String> expired = new ArrayList<>();
  private final ProcessDefinition<Integer, Event> original =
      ProcessDefinition.of(
              "plan",
              Decider.<Input<Event>, Integer, Action>of(
                  0, (input, state) -> decide(input), (state, action) -> state))
          .follows(Event.class, Event::id);
  private ProcessDefinition<Integer, Event> definition = original;
  private String broken = "";
  private int others;

  private List<Action> decide(Input<Event> input) {
    if (input instanceof Input.Expired<Event>(String process, String name)) {
      expired.add(process + " " + name);
      return List.of();
    }
    Event event = ((Input.Happened<Event>) input).event();
    if (event.id().equals(broken)) {
      throw new IllegalStateException("a bug");
    }
    return switch (event) {
      case Reminded each -> List.of(new Action.Remind(each.name(), Duration.ofDays(each.days())));
      case Canceled each -> List.of(new Action.Cancel(each.name()));
    };
  }

  /** Appends the events, and runs a new worker until it is idle. */
  private void run(Event... events) throws InterruptedException {
    if (events.length > 0) {
      store.append("plans", ExpectedRevision.ANY, List.of(events));
    }
    try (var worker = store.worker(definition, clock)) {
      boolean hasAdvanced;
      do {
        hasAdvanced = worker.runOnce(Duration.ZERO);
      } while (hasAdvanced);
    }
  }

  private void addHistory() throws InterruptedException {
    run(
        IntStream.range(others, others + HISTORY)
            .mapToObj(i -> new Canceled("other" + i, "none"))
            .toArray(Event[]::new));
    others += HISTORY;
  }

  private long stepsReadByARestart() throws InterruptedException {
    log.stepsRead = 0;
    run();
    return log.stepsRead;
  }

  private List<String> expireAll() throws InterruptedException {
    clock.advance(Duration.ofDays(1_000));
    run();
    return expired;
  }

  private List<String> listed() {
    var progress = WorkerLog.decode(streams.lease().events().getFirst(), ProcessProgress.class);
    return StoredDeadlines.pending(streams, progress).stream()
        .map(each -> each.process() + " " + each.name())
        .toList();
  }

  private void reject(String typePattern, EventLogException.Kind kind) {
    log.beforeAppend =
        event -> {
          if (event.type().matches(typePattern)) {
            throw new EventLogException(kind, "rejected by the test");
          }
        };
  }

  @Test
  void appliesTheStepsThatFollowTheSnapshot() throws Exception {
    run(new Reminded("a", "pay", 1), new Reminded("b", "pay", 2), new Reminded("c", "pay", 3));
    addHistory();
    run(new Canceled("b", "pay"), new Reminded("c", "pay", 5), new Reminded("d", "pay", 4));

    assertThat(stepsReadByARestart()).isLessThan(20);
    assertThat(listed()).containsExactlyInAnyOrder("a pay", "c pay", "d pay");
    assertThat(expireAll()).containsExactly("a pay", "d pay", "c pay");
  }

  @Test
  void keepsTheContextOnlyInTheStep() throws Exception {
    EventContext.NONE
        .withCorrelationId("request-7")
        .call(() ->
            store.append("plans", ExpectedRevision.ANY, List.of(new Reminded("a", "pay", 1))));
    addHistory();
    expireAll();

    RecordedEvent step = log.read(Read.stream("process:plan-a")).events().get(1);
    assertThat(StepLog.contextOf(step).correlationId()).contains("request-7");
    assertThat(log.read(Read.stream(SNAPSHOTS + 0)).events().getLast().event().data())
        .asString()
        .contains("pay")
        .doesNotContain("request-7");
  }

  @Test
  void catchesUpOnceAfterALeaseHolderThatStoresNoSnapshots() throws Exception {
    run(new Reminded("a", "pay", 1), new Reminded("b", "pay", 2));
    addHistory();
    reject("TrimaranDeadlines.*", EventLogException.Kind.DENIED);
    run(new Canceled("b", "pay"), new Reminded("c", "pay", 3));
    addHistory();
    log.beforeAppend = event -> {};

    assertThat(stepsReadByARestart()).isBetween((long) HISTORY, HISTORY + 40L);
    assertThat(stepsReadByARestart()).isLessThan(20);
    assertThat(expireAll()).containsExactly("a pay", "c pay");
  }

  @Test
  void unfinishedSnapshotsDoNotDisplaceTheLastCompleteOne() throws Exception {
    run(new Reminded("a", "pay", 1));
    addHistory();
    reject("TrimaranDeadlines", EventLogException.Kind.UNAVAILABLE);
    addHistory();
    run();
    run();

    assertThat(stepsReadByARestart()).isLessThan(HISTORY + 40);
    assertThat(expireAll()).containsExactly("a pay");
  }

  @Test
  void ignoresASnapshotWhoseStartWasLost() throws Exception {
    run(new Reminded("a", "pay", 1));
    int kept = log.appends.size();
    var snapshots = new DeadlineSnapshots(streams);
    var lost = Objects.requireNonNull(snapshots.begin(snapshots.slots().getLast()));
    log.loseAppendsFrom(kept);
    snapshots.begin(snapshots.slots().getLast());
    var header = new DeadlineSnapshots.Header(lost.start(), 0, Map.of(), 1, 0);

    assertThat(snapshots.write(lost, new DeadlineSnapshots.Part(header, 0, List.of()))).isTrue();
    assertThat(expireAll()).containsExactly("a pay");
  }

  @Test
  void splitsALargeSnapshotAndHidesTheReplacedParts() throws Exception {
    String name = "n".repeat(50_000);
    run(IntStream.range(0, 40).mapToObj(i -> new Reminded("p" + i, name, 1)).toArray(Event[]::new));
    for (int i = 0; i < 3; i++) {
      addHistory();
    }

    assertThat(log.read(Read.stream(SNAPSHOTS + 0)).events())
        .hasSize(8)
        .allMatch(each -> each.event().data().length < 400_000);
    assertThat(stepsReadByARestart()).isLessThan(20);
    assertThat(expireAll()).hasSize(40);
  }

  @Test
  void appliesADeadlineRenameAndItsRollback() throws Exception {
    run(new Reminded("a", "pay", 1), new Reminded("b", "pay", 2));
    addHistory();
    definition = original.renamedDeadline("pay", "settle");

    assertThat(stepsReadByARestart()).isLessThan(20);
    run(new Canceled("b", "settle"));
    assertThat(listed()).containsExactly("a settle");

    addHistory();
    definition = original;
    assertThat(expireAll()).containsExactly("a pay", "b pay");
  }

  @Test
  void keepsTheOldDeadlineOfAProcessThatWasStuck() throws Exception {
    run(new Reminded("a", "pay", 1));
    broken = "a";
    run(new Canceled("a", "none"));
    addHistory();
    run(new Reminded("b", "pay", 2));
    addHistory();
    assertThat(listed()).containsExactlyInAnyOrder("a pay", "b pay");

    broken = "";
    WorkerAdmin.processes(log).retry("plan", "a");
    run();
    assertThat(stepsReadByARestart()).isLessThan(20);
    assertThat(expireAll()).containsExactly("a pay", "b pay");
  }

  @Test
  void dropsTheDeadlinesOfErasedAndDeletedProcesses() throws Exception {
    run(
        new Reminded("a", "pay", 9),
        new Reminded("erased", "pay", 9),
        new Reminded("deleted", "pay", 1));
    addHistory();
    WorkerAdmin.processes(log.current).erase("plan", "erased", true);
    log.current.delete("process:plan-deleted", ExpectedRevision.ANY);
    clock.advance(Duration.ofDays(2));
    addHistory();

    assertThat(listed()).containsExactly("a pay");
  }

  @Test
  void keepsDeadlinesThroughAResetAndADeletion() throws Exception {
    run(new Reminded("a", "pay", 1));
    addHistory();
    WorkerAdmin.processes(log.current).reset("plan");
    run();
    WorkerAdmin.processes(log.current).delete("plan");
    run();

    assertThat(stepsReadByARestart()).isLessThan(20);
    assertThat(expireAll()).containsExactly("a pay");
  }

  @Test
  void anErasureStopsAnUnfinishedSnapshotAndKeepsRestartsCheap() throws Exception {
    run(new Reminded("a", "pay", 1), new Reminded("erased", "pay", 1));
    addHistory();
    var snapshots = new DeadlineSnapshots(streams);
    var draft = Objects.requireNonNull(snapshots.begin(snapshots.slots().getLast()));
    WorkerAdmin.processes(log.current).erase("plan", "erased", true);
    var header = new DeadlineSnapshots.Header(draft.start(), 0, Map.of(), 1, 0);

    assertThat(snapshots.write(draft, new DeadlineSnapshots.Part(header, 0, List.of()))).isFalse();
    assertThat(stepsReadByARestart()).isLessThan(20);
    assertThat(expireAll()).containsExactly("a pay");
  }
}
