package dev.trimaran.events.toolkit.worker.core;

import static dev.trimaran.events.toolkit.worker.core.ScriptedShell.deadline;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Keys run in parallel, and each key in order (rule 15 of docs/internals/toolkit.md). */
class WindowTest {
  private static final WorkerInput STOP = new WorkerInput.Close(true);

  private static ScriptedShell handler(int concurrency) {
    return new ScriptedShell(Settings.Mode.OVERLAPPING, concurrency);
  }

  private static ScriptedShell processes(int concurrency) {
    return new ScriptedShell(Settings.Mode.SERIAL, concurrency);
  }

  private static String[] keys(String prefix, int count) {
    return IntStream.range(0, count).mapToObj(i -> prefix + i + "-").toArray(String[]::new);
  }

  private static List<String> backlogs(ScriptedShell shell) {
    return shell.checkpoint().backlogs().stream()
        .map(each -> each.key() + each.position())
        .toList();
  }

  private static long position(ScriptedShell shell) {
    return shell.checkpoint().coverage().position();
  }

  private static Result stepBefore(long position) {
    return new Result.Called(List.of(), position);
  }

  @Test
  void callsOtherKeysWhileConsecutiveEventsOfOneKeyWait() {
    var shell = handler(2).append("a", "a", "a", "b", "c").tick();
    assertThat(shell.calls()).containsExactly("a0", "b3");
    assertThat(shell.succeed("b").calls()).containsExactly("a0", "c4");
    assertThat(position(shell)).isZero();
    assertThat(shell.succeed("a").calls()).containsExactly("a1", "c4");
    assertThat(position(shell)).isEqualTo(1);
    assertThat(position(shell.succeed("a").succeed("a"))).isEqualTo(4);
  }

  @Test
  void keepsTheLeaseButSavesNoProgressWhileAReloadWaitsForAnotherCall() {
    var shell = processes(2).append("a", "b").tick().tick(2_500).end("a", Result.REJECTED);
    shell.saves.clear();
    shell.tick(ScriptedShell.CLOSE_TIMEOUT_MS - 500);
    assertThat(shell.calls()).containsExactly("b1");
    assertThat(shell.saves).isNotEmpty().allMatch(save -> save.checkpoint() == null);
  }

  @Test
  void makesOneCallAtATimeWithoutThreads() {
    assertThat(handler(8).append("a", "b").accept(new WorkerInput.Wake()).calls())
        .containsExactly("a0");
  }

  @Test
  void boundsTheEventsAndBytesAheadOfASlowCall() {
    assertThat(callsAheadOfASlowCall(1)).isEqualTo(ReadAhead.MAX_EVENTS - 1);
    assertThat(callsAheadOfASlowCall(ReadAhead.MAX_BYTES / ScriptedShell.PAGE / 2))
        .isEqualTo(2 * ScriptedShell.PAGE - 1);
  }

  private static int callsAheadOfASlowCall(long eventBytes) {
    var shell = handler(2).append("slow").append(keys("k", ReadAhead.MAX_EVENTS + 10));
    shell.eventBytes = eventBytes;
    shell.tick();
    int calls = 0;
    while (shell.keys().size() == 2) {
      shell.succeed(shell.keys().getLast());
      calls++;
    }
    assertThat(shell.tick().calls()).containsExactly("slow0");
    assertThat(shell.succeed("slow").calls()).hasSize(2);
    return calls;
  }

  @Test
  void movesTheQueueOfAFailedKeyToItsBacklog() {
    var shell = handler(2).append("a", "a", "b").tick().fail("a").succeed("b");
    assertThat(shell.calls()).isEmpty();
    assertThat(position(shell)).isEqualTo(3);
    assertThat(shell.accept(new WorkerInput.Retry("a", 0, "", false)).calls())
        .containsExactly("a0");
    assertThat(shell.succeed("a").calls()).containsExactly("a1");
  }

  @Test
  void neverExceedsTheLimitOfStuckKeys() {
    var shell = handler(8).append(keys("k", Settings.MAX_STUCK + 20)).tick();
    while (!shell.keys().isEmpty()) {
      shell.fail(shell.keys().getFirst());
    }
    assertThat(backlogs(shell)).hasSize(Settings.MAX_STUCK);
  }

  @Test
  void reachesAConcurrencyAboveTheLimitOfStuckKeys() {
    assertThat(handler(1_024).append(keys("k", 1_100)).tick().calls()).hasSize(1_024);
  }

  @Test
  void recordsQueuedEventsAtAStop() {
    var shell =
        handler(2).append("a", "a", "a", "b", "c").tick().accept(STOP).succeed("a").succeed("b");
    assertThat(shell.core.isClosed()).isTrue();
    assertThat(position(shell)).isEqualTo(4);
    assertThat(backlogs(shell)).containsExactly("a1");
  }

  @Test
  void recordsQueuedEventsAtAHandover() {
    var shell = handler(3).append("a", "a", "b");
    shell.log.add(
        Item.untimed("", 3, new Payload.Peer("next", List.of("added"), Versions.UNKNOWN, true)));
    assertThat(shell.append("c").tick().calls()).containsExactly("a0", "b2");
    shell.succeed("a").succeed("b");
    assertThat(position(shell)).isEqualTo(4);
    assertThat(backlogs(shell)).containsExactly("a1");
  }

  @Test
  void keepsAnInterruptedDeadlineUnfinishedWhenAStopTimesOut() {
    var shell = processes(2).append("b");
    shell.timers.add(deadline("a", 0));
    shell.tick().end("b", stepBefore(50)).accept(STOP).tick(ScriptedShell.CLOSE_TIMEOUT_MS);
    assertThat(shell.core.isClosed()).isTrue();
    assertThat(position(shell)).isZero();
    assertThat(shell.checkpoint().settledBefore()).isZero();
  }

  @Test
  void settlesOnlyTheStepsBeforeTheOldestUnfinishedCall() {
    var shell = processes(2).append("a", "b", "c").tick().end("b", stepBefore(20));
    assertThat(shell.checkpoint().settledBefore()).isZero();
    shell
        .end("c", new Result.Failed(new Exception(), Result.Recovery.REPEAT))
        .end("a", stepBefore(30));
    assertThat(shell.checkpoint().settledBefore()).isEqualTo(20);
    assertThat(shell.tick().end("c", stepBefore(25)).checkpoint().settledBefore()).isEqualTo(30);
  }

  @Test
  void resumesProcessesInParallelWithNewEvents() {
    var shell = processes(3).append("a", "c");
    List.of("a", "b")
        .forEach(key -> shell.unfinished.add(Item.untimed(key, 0, new Payload.Resume(null))));
    assertThat(shell.tick().calls()).containsExactly("a!", "b!", "c1");
    assertThat(shell.end("c", stepBefore(9)).succeed("a").calls()).containsExactly("a0", "b!");
    assertThat(shell.checkpoint().settledBefore()).isZero();
  }

  @Test
  void ordersANewDeadlineAmongTheQueuedEventsOfItsProcess() {
    var shell = processes(2).append("a", "a", "a").tick();
    assertThat(shell.succeed("a", deadline("a", 15)).calls()).containsExactly("a1");
    assertThat(shell.succeed("a", deadline("a", 15)).calls()).containsExactly("a!");
    assertThat(shell.succeed("a").calls()).containsExactly("a2");
  }

  @Test
  void letsAQueuedEventCancelAnOverdueDeadline() {
    var shell = processes(2).append("a", "a").tick().succeed("a", deadline("a", 15)).tick();
    assertThat(shell.calls()).containsExactly("a1");
    assertThat(shell.succeed("a").tick().calls()).isEmpty();
  }

  @Test
  void dividesTheConcurrencyBetweenOverdueDeadlinesAndNewEvents() {
    var shell = processes(4);
    List.of(keys("due", 100)).forEach(key -> shell.timers.add(deadline(key, 0)));
    assertThat(shell.tick().calls()).hasSize(4);
    shell.append(keys("new", 100)).tick();
    for (int round = 0; round < 3; round++) {
      shell.keys().forEach(shell::succeed);
    }
    assertThat(shell.calls()).hasSize(4).filteredOn(call -> call.startsWith("new")).hasSize(2);
  }

  @Test
  void dividesTheConcurrencyBetweenRetriesAndNewEvents() {
    var shell = handler(4).append(keys("old", 100));
    shell.log.forEach(
        event -> shell.backlogs.add(new StoredBacklog(event.key(), event.position(), null, "")));
    shell.position = 100;
    assertThat(shell.tick().calls()).hasSize(4);
    shell.append(keys("new", 100)).tick();
    for (int round = 0; round < 3; round++) {
      shell.keys().forEach(shell::succeed);
    }
    assertThat(shell.calls()).hasSize(4).filteredOn(call -> call.startsWith("new")).hasSize(2);
  }

  @Test
  void holdsAQueuedEventBehindADeadlineThatFollowsAnUnreadableEvent() {
    var shell = processes(3).append("a").appendUnreadable("s").append("a", "b").tick();
    assertThat(shell.succeed("a", deadline("a", 15)).tick().calls()).containsExactly("b3");
    assertThat(shell.checkpoint().waiting()).isEqualTo(new Waiting(2, 20));

    shell.log.set(1, new Item("a", "s", 1, 10, "event", shell.log.getFirst().payload()));
    assertThat(shell.accept(new WorkerInput.Retry("s", 1, "", false)).tick().calls())
        .containsExactly("a1", "b3");
    assertThat(backlogs(shell)).containsExactly("s1");
    assertThat(shell.checkpoint().coverage().readFrom()).isEqualTo(2);
    assertThat(shell.succeed("a").calls()).containsExactly("a2", "b3");
  }

  @Test
  void rereadsAReleasedStreamWhileAnInheritedCallRuns() {
    var shell = processes(2);
    shell.log.add(new Item("a", "s", 0, 0, "event", ScriptedShell.event("a", 0).payload()));
    shell.position = 1;
    shell.backlogs.add(
        new StoredBacklog("s", 0, null, "", new Obstacle.UnreadableEvent(0), MissedPrefix.NONE));
    shell.unfinished.add(Item.untimed("b", 1, new Payload.Resume(null)));
    assertThat(shell.tick().calls()).containsExactly("a0", "b!");
  }

  @Test
  void repeatsASkipThatWasAheadOfTheCheckpointAtACrash() {
    var shell = handler(2).append("a", "a", "a");
    shell.backlogs.add(new StoredBacklog("a", 1, "failed", ""));
    shell.requests.add(new WorkerInput.Retry("a", 1, "", true));
    assertThat(shell.tick().succeed("a").fail("a").calls()).containsExactly("a2");
  }

  @Test
  void finishesPagesWhileLaterCallsKeepTheWorkerBusy() {
    var shell = processes(2).append("a").tick();
    long pages = shell.core.pages();
    shell.tick().append("b").tick();
    assertThat(shell.core.hasFinished(pages, 5)).isFalse();
    assertThat(shell.succeed("a", deadline("a", 5)).core.hasFinished(pages, 5)).isFalse();
    assertThat(shell.succeed("a").core.hasFinished(pages, 5)).isTrue();
    assertThat(shell.calls()).containsExactly("b1");
  }
}
