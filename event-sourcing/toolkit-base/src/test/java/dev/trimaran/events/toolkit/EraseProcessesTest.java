package dev.trimaran.events.toolkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ForwardingEventLog;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.process.Action;
import dev.trimaran.events.toolkit.process.ErasedProcesses;
import dev.trimaran.events.toolkit.process.Input;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.process.ProcessWorker;
import dev.trimaran.events.toolkit.process.WorkerAdmin;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** An operator erases the steps of processes while the worker runs. */
class EraseProcessesTest {
  private static final String NAME = "billing";

  record Ordered(String order, boolean isLast) {}

  record Mail(String order, String address) {}

  private final MemoryEventLog log = new MemoryEventLog();
  private final EventStore store = EventStore.over(log, JsonEvents.of(Ordered.class));
  private final WorkerAdmin admin = WorkerAdmin.processes(log);
  private final List<String> sent = new ArrayList<>();
  private Runnable duringCommand = () -> {};
  private ProcessWorker<?, ?> worker = store.worker(definition());

  @AfterEach
  void close() {
    worker.close();
  }

  @Test
  void aLateEventNeitherRestartsTheProcessNorRepeatsOtherCommands() {
    deliver(last("a"));
    assertThat(admin.erase(NAME, "a", false))
        .isEqualTo(new ErasedProcesses(1, List.of(), List.of()));
    assertErased();
    deliver(next("b"), next("a"), next("c"));
    assertThat(sent).containsExactly("a", "b", "c");
    assertThat(admin.erase(NAME, "a", false).erased()).isZero();
  }

  @Test
  void onlyForceDropsTheUnfinishedCommandOfAnEndedProcess() {
    deliver(next("a"), last("b"));
    duringCommand =
        () -> {
          throw new NullPointerException();
        };
    deliver(last("a"));
    assertThat(worker.stuck()).hasSize(1);
    assertThatIllegalStateException()
        .isThrownBy(() -> admin.erase(NAME, "a", false))
        .withMessageContaining("command Mail");
    assertThat(admin.eraseEnded(NAME, false))
        .isEqualTo(new ErasedProcesses(1, List.of("a"), List.of()));

    assertThat(admin.eraseEnded(NAME, true).dropped())
        .containsExactly("command Mail to mail of process a");
    deliver(next("a"));
    assertThat(worker.stuck()).isEmpty();
    assertThat(sent).containsExactly("a", "b");
    assertErased();
  }

  @Test
  void erasingAllEndedProcessesNeverEndsARunningOne() {
    deliver(next("a"));
    assertThat(admin.eraseEnded(NAME, true).erased()).isZero();
    deliver(next("a"));
    assertThat(sent).containsExactly("a", "a");
  }

  @Test
  void aRepeatedErasureCompletesAnInterruptedOne() {
    deliver(next("a"));
    var failing =
        new ForwardingEventLog(log) {
          @Override
          public void truncate(String stream, long before) {
            throw new EventLogException(EventLogException.Kind.UNAVAILABLE, "down");
          }
        };
    assertThatThrownBy(() -> WorkerAdmin.processes(failing).erase(NAME, "a", true))
        .hasMessage("down");
    deliver(next("a"));
    assertThat(admin.eraseEnded(NAME, false).erased()).isOne();
    assertThat(sent).containsExactly("a");
    assertErased();
  }

  @Test
  void erasesAStepThatIsWrittenJustBeforeTheMarker() {
    deliver(next("a"));
    var racing =
        new ForwardingEventLog(log) {
          @Override
          public AppendResult append(Append append) {
            if (sent.size() == 1) {
              deliver(next("a"));
            }
            return super.append(append);
          }
        };
    assertThat(WorkerAdmin.processes(racing).erase(NAME, "a", true).erased()).isOne();
    assertErased();
  }

  @Test
  void aCommandThatIsRejectedAfterTheErasureStoresNoData() {
    duringCommand =
        () -> {
          admin.erase(NAME, "a", true);
          throw new IllegalArgumentException("a@example.test is unknown");
        };
    deliver(next("a"), next("a"));
    assertThat(worker.failure()).isEmpty();
    assertErased();
  }

  @Test
  void aProcessWhoseSubjectIsErasedCountsAsEnded() {
    worker.close();
    worker = store.worker(definition().subject(Mail.class, Mail::order));
    deliver(next("a"), last("b"));
    store.forget("a");
    assertThat(admin.eraseEnded(NAME, false).erased()).isEqualTo(2);
    assertErased();
    deliver(next("a"), next("b"));
    assertThat(sent).containsExactly("a", "b");
    assertThat(worker.failure()).isEmpty();
  }

  @Test
  void erasesTheProcessesOfADeletedWorker() {
    deliver(last("a"));
    worker.close();
    admin.delete(NAME);
    assertThat(admin.eraseEnded(NAME, false).erased()).isOne();
    assertErased();
    worker = store.worker(definition());
    deliver(next("b"));
    assertThat(sent).containsExactly("a", "b");
  }

  @Test
  void rejectsUnknownNamesAndOtherKindsOfWorker() {
    deliver(last("a-1"));
    assertThatIllegalArgumentException().isThrownBy(() -> admin.erase(NAME, "b", true));
    assertThatIllegalArgumentException().isThrownBy(() -> admin.erase(NAME + "-a", "1", true));
    assertThatIllegalArgumentException().isThrownBy(() -> admin.eraseEnded("other", true));
    assertThatThrownBy(() -> WorkerAdmin.handlers(log).eraseEnded(NAME, true))
        .isInstanceOf(UnsupportedOperationException.class);
  }

  private ProcessDefinition<Integer, Ordered> definition() {
    Decider<Mail, Integer, Ordered> mail =
        Decider.of(
            0,
            (command, state) -> {
              duringCommand.run();
              sent.add(command.order());
              return List.of();
            },
            (state, event) -> state);
    Decider<Input<Ordered>, Integer, Action> billing =
        Decider.of(
            0,
            (input, state) -> {
              Ordered event =
                  input instanceof Input.Happened<Ordered>(Ordered given)
                      ? given
                      : last("rejected");
              var send =
                  new Action.Send("mail", new Mail(event.order(), event.order() + "@example.test"));
              return event.isLast() ? List.of(send, new Action.End()) : List.of(send);
            },
            (state, action) -> state);
    return ProcessDefinition.of(NAME, billing)
        .follows(Ordered.class, Ordered::order)
        .commands(Mail.class, mail);
  }

  private static Ordered next(String order) {
    return new Ordered(order, false);
  }

  private static Ordered last(String order) {
    return new Ordered(order, true);
  }

  private void deliver(Ordered... events) {
    store.append("orders", ExpectedRevision.ANY, List.of(events));
    try {
      for (int i = 0; i < 3; i++) {
        worker.runOnce(Duration.ZERO);
      }
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private void assertErased() {
    log.scavenge();
    assertThat(log.read(Read.matching(EventQuery.ALL)).events())
        .map(each ->
            new String(each.event().data(), UTF_8) + new String(each.event().metadata(), UTF_8))
        .noneMatch(text -> text.contains("@example.test"));
  }
}
