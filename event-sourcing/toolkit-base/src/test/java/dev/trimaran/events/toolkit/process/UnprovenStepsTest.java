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
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.process.checkpoint.ProcessProgress;
import dev.trimaran.events.toolkit.process.checkpoint.WorkerLog;
import dev.trimaran.events.toolkit.process.steps.OwnWrites;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.worker.WorkerClock;
import dev.trimaran.events.toolkit.worker.WorkerRunner;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Test;

/** A worker must not regard a step as stored or finished without a proof in the log. */
class UnprovenStepsTest {
  record Billed(int number) {}

  record Noted(int number) {}

  private static final JsonEvents EVENTS = JsonEvents.of(Billed.class, Noted.class);
  private static final InstantSource TIME = InstantSource.fixed(Instant.EPOCH);

  private static final class Shop extends ForwardingEventLog {
    static final int OTHER_PROCESS = 100;

    private final List<Append> appends = new ArrayList<>();
    private MemoryEventLog current = new MemoryEventLog(TIME);
    private IntConsumer onDecision = number -> {};
    private boolean failsNextCommand;
    private long nowMs;
    private final WorkerRunner runner;

    Shop() {
      super(new MemoryEventLog(TIME));
      Decider<Input<Billed>, Integer, Action> process =
          Decider.of(
              0,
              (input, state) -> {
                int number = ((Input.Happened<Billed>) input).event().number();
                onDecision.accept(number);
                return List.of(new Action.Send("notes", new Noted(number)));
              },
              (state, action) -> state);
      Decider<Noted, Integer, Noted> notes =
          Decider.of(0, (note, state) -> note(note), (state, note) -> state);
      var definition =
          ProcessDefinition.of("shop", process)
              .follows(Billed.class, billed -> billed.number() == OTHER_PROCESS ? "b" : "a")
              .commands(Noted.class, notes);
      runner =
          new WorkerRunner(
              LogWorkers.of(definition, this, EVENTS, new WorkerClock(() -> nowMs, TIME)));
    }

    @Override
    public AppendResult append(Append append) {
      appends.add(append);
      return current.append(append);
    }

    @Override
    public Page read(Read read) {
      return current.read(read);
    }

    private List<Noted> note(Noted note) {
      if (failsNextCommand) {
        failsNextCommand = false;
        throw new NullPointerException("a bug, which is no rejection");
      }
      return List.of(note);
    }

    void loseTailFromFirstNote() {
      current = new MemoryEventLog(TIME);
      appends.stream()
          .takeWhile(each -> !each.writes().getFirst().stream().equals("notes"))
          .forEach(current::append);
    }

    void bill(int number) {
      EventStore.over(this, EVENTS)
          .append("order", ExpectedRevision.ANY, List.of(new Billed(number)));
    }

    void work() throws InterruptedException {
      for (int round = 0; round < 5; round++) {
        runner.await(core -> false, Duration.ZERO);
      }
    }

    RecordedEvent first(String stream) {
      return read(Read.stream(stream)).events().getFirst();
    }

    List<Object> notes() {
      return read(Read.stream("notes")).events().stream()
          .map(event -> EVENTS.read(event).getFirst())
          .toList();
    }
  }

  private final Shop shop = new Shop();

  @Test
  void aStoredCommandDoesNotHideTheLossOfItsStep() throws InterruptedException {
    shop.bill(1);
    shop.work();
    RecordedEvent note = shop.first("notes");
    var writes = new OwnWrites(shop, new OwnWrites.Write(0, shop.first("order").id()));
    writes.add("a", note.position() - 1, new UUID(0, 1));
    writes.add("a", note.position(), note.id());

    assertThat(writes.isLost("a", 0)).isTrue();
  }

  @Test
  void finishesALateStepOfAFormerLeaseHolderBeforeTheNextInput() throws InterruptedException {
    var former = new Shop();
    former.bill(1);
    former.work();
    shop.work();

    shop.append(
        Append.to(
            "process:shop-a",
            ExpectedRevision.ANY,
            List.of(former.first("process:shop-a").event())));
    shop.bill(2);
    shop.work();

    assertThat(shop.notes()).containsExactly(new Noted(1), new Noted(2));
  }

  @Test
  void aCheckpointDoesNotPassALateStepThatNoInputReveals() throws InterruptedException {
    var former = new Shop();
    former.bill(1);
    former.work();
    shop.work();

    shop.append(
        Append.to(
            "process:shop-a",
            ExpectedRevision.ANY,
            List.of(former.first("process:shop-a").event())));
    shop.bill(Shop.OTHER_PROCESS);
    shop.work();
    shop.nowMs += ProcessDefinition.LEASE.toMillis() / 2;
    shop.work();

    assertThat(shop.notes()).containsExactly(new Noted(Shop.OTHER_PROCESS), new Noted(1));
  }

  /** An instance of release 0.7.0 could store such a checkpoint. */
  @Test
  void finishesAStoredLateStepThatTheCheckpointHasPassed() throws InterruptedException {
    var former = new Shop();
    former.bill(1);
    former.work();
    shop.append(Append.to("order", ExpectedRevision.ANY, List.of(former.first("order").event())));
    shop.append(
        Append.to(
            "process:shop-a",
            ExpectedRevision.ANY,
            List.of(former.first("process:shop-a").event())));
    long afterStep = shop.first("process:shop-a").position() + 1;
    var details = ProcessProgress.Details.of(List.of("Billed"), Map.of());
    var checkpoint = new ProcessProgress("", 0, afterStep, afterStep, List.of(), details);
    new WorkerLog(shop, WorkerLog.Kind.PROCESS, "shop")
        .writeLease(UUID.randomUUID(), ExpectedRevision.ANY, checkpoint, null);

    shop.work();

    assertThat(shop.notes()).containsExactly(new Noted(1));
  }

  @Test
  void aCommandThatIsLostWithItsCheckpointIsRepeatedAlthoughItsProcessGetsStuck()
      throws InterruptedException {
    shop.bill(1);
    shop.bill(2);
    shop.onDecision =
        number -> {
          if (number == 1) {
            shop.nowMs +=
                ProcessDefinition.LEASE.toMillis(); // A checkpoint must precede the next call.
          } else {
            shop.onDecision = later -> {};
            shop.loseTailFromFirstNote();
            shop.failsNextCommand = true;
          }
        };
    shop.work();

    assertThat(shop.notes()).containsExactly(new Noted(1), new Noted(2));
  }
}
