package dev.trimaran.events.toolkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ForwardingEventLog;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.log.Selection;
import dev.trimaran.events.toolkit.memory.ManualClock;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.process.Action;
import dev.trimaran.events.toolkit.process.Input;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.snapshot.ReleasedSnapshots;
import dev.trimaran.events.toolkit.snapshot.Snapshot;
import dev.trimaran.events.toolkit.snapshot.SnapshotPolicy;
import dev.trimaran.events.toolkit.snapshot.Snapshots;
import dev.trimaran.testsupport.Await;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

/** Snapshots reduce reads and never change the state, even if they are stale or corrupt. */
class SnapshotsTest {

  record Deposited(int amount) {}

  sealed interface Account {
    record Empty() implements Account {}

    record Used(int balance, int deposits) implements Account {}
  }

  /** A state whose component has no specific type. */
  record Loose(Object total) {}

  /** The state in another version of the application, with a renamed component. */
  private static final class Other {
    record Account(int total) {}
  }

  private static final Decider<Integer, Account, Deposited> ACCOUNT =
      Decider.of(
          new Account.Empty(),
          (amount, account) -> List.of(new Deposited(amount)),
          (account, event) ->
              switch (account) {
                case Account.Empty() -> new Account.Used(event.amount(), 1);
                case Account.Used(int balance, int deposits) ->
                    new Account.Used(balance + event.amount(), deposits + 1);
              });

  private static final Decider<Integer, Other.Account, Deposited> OTHER =
      Decider.of(
          new Other.Account(0),
          (amount, account) -> List.of(new Deposited(amount)),
          (account, event) -> new Other.Account(account.total() + event.amount()));

  /** Counts the events of accounts that are read. */
  private static final class CountingLog extends ForwardingEventLog {

    private int eventsRead;

    CountingLog(EventLog log) {
      super(log);
    }

    @Override
    public Page read(Read read) {
      Page page = super.read(read);
      if (read.selection() instanceof Selection.Stream(String name) && name.startsWith("account")) {
        eventsRead += page.events().size();
      }
      return page;
    }

    int eventsReadBy(Runnable work) {
      eventsRead = 0;
      work.run();
      return eventsRead;
    }
  }

  private final MemoryEventLog memory = new MemoryEventLog();
  private final CountingLog log = new CountingLog(memory);
  private final EventStore plain = EventStore.over(log, JsonEvents.of(Deposited.class));
  private final EventStore store =
      plain.keeping(Snapshots.of(Account.class, SnapshotPolicy.everyEvents(10)));

  private void deposit(int times) {
    for (int i = 0; i < times; i++) {
      store.handle("account-1", ACCOUNT, 1);
    }
  }

  private List<RecordedEvent> snapshots() {
    var kept = new EventQuery(List.of(new EventQuery.Item(List.of("Snapshot"), List.of())));
    return log.read(Read.matching(kept)).events();
  }

  private void stateIs(Account state) {
    assertThat(store.state("account-1", ACCOUNT)).isEqualTo(state);
    assertThat(plain.state("account-1", ACCOUNT)).isEqualTo(state);
  }

  @Test
  void readsOnlyTheEventsAfterTheSnapshot() {
    deposit(100);
    assertThat(log.eventsReadBy(() -> store.handle("account-1", ACCOUNT, 1)))
        .isLessThanOrEqualTo(12);
    assertThat(log.eventsReadBy(() -> plain.state("account-1", ACCOUNT))).isEqualTo(101);
    stateIs(new Account.Used(101, 101));
  }

  @Test
  void laterSettingsForAStateTypeReplaceEarlierSettings() {
    deposit(25);
    int saved = snapshots().size();
    Snapshots first = Snapshots.of(Account.class, SnapshotPolicy.everyEvents(10));
    EventStore changed = plain.keeping(first.and(Account.class, SnapshotPolicy.EXPLICIT, 2));

    assertThat(log.eventsReadBy(() -> changed.state("account-1", ACCOUNT))).isEqualTo(25);
    assertThat(snapshots()).hasSize(saved);

    EventStore both = plain.keeping(first.and(Other.Account.class, SnapshotPolicy.EXPLICIT, 2));
    assertThat(log.eventsReadBy(() -> both.state("account-1", ACCOUNT))).isLessThan(12);
  }

  @Test
  void takesASnapshotAtAByteThresholdOrOnRequest() {
    deposit(9);
    assertThat(snapshots()).isEmpty();
    EventStore bytes =
        plain.keeping(Snapshots.of(Account.class, SnapshotPolicy.everyBytes(9 * 12)));
    bytes.state("account-1", ACCOUNT);
    assertThat(snapshots()).hasSize(1);

    EventStore explicit = plain.keeping(Snapshots.of(Account.class, SnapshotPolicy.EXPLICIT));
    deposit(5);
    assertThat(explicit.snapshot("account-1", ACCOUNT)).isTrue();
    assertThat(plain.snapshot("account-1", ACCOUNT)).isFalse();
    assertThat(log.eventsReadBy(() -> explicit.state("account-1", ACCOUNT))).isEqualTo(1);
  }

  @Test
  void retriesAFailedMetadataWriteForTheSnapshotStream() {
    var failing = new FailingLog(memory);
    EventStore store =
        EventStore.over(failing, JsonEvents.of(Deposited.class))
            .keeping(Snapshots.of(Account.class, SnapshotPolicy.everyEvents(1)));
    failing.failing = "$$snapshot";
    store.handle("account-1", ACCOUNT, 1);
    store.handle("account-1", ACCOUNT, 1);
    failing.failing = "none";
    store.handle("account-1", ACCOUNT, 1);

    assertThat(snapshots()).hasSize(2);
    String limit = "$$" + snapshots().getFirst().stream();
    assertThat(log.read(Read.stream(limit)).events()).isNotEmpty();
  }

  @Test
  void aRecreatedStreamIgnoresItsOldSnapshot() {
    deposit(20);
    memory.delete("account-1", ExpectedRevision.ANY);
    stateIs(new Account.Empty());
    deposit(1);
    stateIs(new Account.Used(1, 1));
  }

  @Test
  void aTruncatedStreamUsesAnOlderSnapshotIfTheNewestCoversLostEvents() {
    deposit(15);
    memory.truncate("account-1", 9);
    Account before = store.state("account-1", ACCOUNT);

    var lost = new Snapshot<Account>(new Account.Used(-1, 16), 15, new UUID(0, 1), 99);
    var settings = Snapshots.of(Account.class, SnapshotPolicy.everyEvents(10));
    new ReleasedSnapshots(memory, settings, "account-1", ACCOUNT.initial()).save(lost, List.of());

    assertThat(store.state("account-1", ACCOUNT)).isEqualTo(before);
  }

  @Test
  void aTruncationBeyondTheSnapshotMakesTheStateUnknown() {
    deposit(20);
    assertThat(snapshots()).isNotEmpty();
    memory.truncate("account-1", 19);
    assertThatThrownBy(() -> store.state("account-1", ACCOUNT))
        .hasMessageContaining("ends at revision 9");
  }

  @Test
  void anUnusableSnapshotOfATruncatedStreamMakesAProcessStuck() {
    record Opened(String account) {}
    deposit(20);
    memory.truncate("account-1", 9);
    var changed = EventStore.over(log, JsonEvents.of(Deposited.class, Opened.class));
    changed.append("offer-1", ExpectedRevision.ANY, List.of(new Opened("account-1")));
    Decider<Input<Opened>, Integer, Action> bonus =
        Decider.of(
            0,
            (input, state) ->
                input instanceof Input.Happened<?>
                    ? List.of(new Action.Send("account-1", new Deposited(5)))
                    : List.of(),
            (state, action) -> state);
    Decider<Deposited, Account, Deposited> account =
        Decider.of(ACCOUNT.initial(), (command, state) -> List.of(command), ACCOUNT::evolve);
    var clock = new ManualClock(Instant.now());
    try (var worker =
        changed.worker(
            ProcessDefinition.of("bonus", bonus)
                .follows(Opened.class, Opened::account)
                .commands(Deposited.class, account),
            clock)) {
      Await.until(
          "the process is stuck",
          () -> {
            worker.runOnce(Duration.ZERO);
            clock.advance(Duration.ofSeconds(2));
            return !worker.stuck().isEmpty();
          });
      assertThat(worker.stuck().toString()).contains("Snapshots.recovering");
    }
  }

  @Test
  void theDescriptionOfASplitIncludesTheUpcastersOfItsResultTypes() {
    JsonEvents events =
        JsonEvents.of(Deposited.class)
            .renamed("Put", "Deposited")
            .split("Batch", 1, List.of("Deposited", "Noted"), old -> List.of())
            .changed("Deposited", 1, data -> {})
            .removed("Noted");
    // Snapshots store these strings. A change would invalidate the snapshots of truncated streams.
    assertThat(events.conversions())
        .isEqualTo(
            Map.of(
                "Put",
                "Deposited v2",
                "Deposited",
                "Deposited v2",
                "Noted",
                "Noted removed",
                "Batch",
                "Batch v2, Deposited v2, Noted removed"));
  }

  @Test
  void ignoresASnapshotOfAnotherSchema() {
    deposit(20);
    EventStore other =
        plain.keeping(Snapshots.of(Other.Account.class, SnapshotPolicy.everyEvents(10)));
    assertThat(other.state("account-1", OTHER)).isEqualTo(new Other.Account(20));
    assertThat(other.state("account-1", OTHER)).isEqualTo(new Other.Account(20));

    EventStore newer =
        plain.keeping(Snapshots.NONE.and(Account.class, SnapshotPolicy.everyEvents(10), 2));
    assertThat(log.eventsReadBy(() -> newer.state("account-1", ACCOUNT))).isEqualTo(20);
    assertThat(log.eventsReadBy(() -> newer.state("account-1", ACCOUNT))).isEqualTo(1);
  }

  @Test
  void ignoresACorruptSnapshot() {
    deposit(20);
    String kept = snapshots().getFirst().stream();
    for (String damage : List.of("{\"state\":{\"kind\":\"Us", "{}", "")) {
      var event =
          new ProposedEvent(
              UUID.randomUUID(),
              "Snapshot",
              ContentType.JSON,
              damage.getBytes(StandardCharsets.UTF_8),
              new byte[0],
              List.of());
      log.append(Append.to(kept, ExpectedRevision.ANY, List.of(event)));
      stateIs(new Account.Used(20, 20));
    }
  }

  @Test
  void ignoresASnapshotOfALaterRelease() {
    deposit(20);
    assertThat(store.snapshot("account-1", ACCOUNT)).isTrue();
    RecordedEvent kept = snapshots().getLast();
    String other =
        new String(kept.event().data(), StandardCharsets.UTF_8)
            .replace("\"balance\":20", "\"balance\":99");
    for (int format = 2; format > 0; format--) {
      var event =
          new ProposedEvent(
              UUID.randomUUID(),
              "Snapshot",
              ContentType.JSON,
              other
                  .replace("\"format\":1", "\"format\":" + format)
                  .getBytes(StandardCharsets.UTF_8),
              new byte[0],
              List.of());
      log.append(Append.to(kept.stream(), ExpectedRevision.ANY, List.of(event)));
      assertThat(store.state("account-1", ACCOUNT))
          .isEqualTo(new Account.Used(format == 2 ? 20 : 99, 20));
    }
  }

  @Test
  void doesNotSnapshotAStateThatChangesInARoundTrip() {
    Decider<Integer, Loose, Deposited> loose =
        Decider.of(
            new Loose(0L),
            (amount, _) -> List.of(new Deposited(amount)),
            (state, event) -> new Loose((Long) state.total() + event.amount()));
    EventStore keeping = plain.keeping(Snapshots.of(Loose.class, SnapshotPolicy.everyEvents(1)));
    for (int i = 1; i < 4; i++) {
      assertThat(keeping.handle("account-1", loose, 1).state()).isEqualTo(new Loose((long) i));
    }
    assertThat(keeping.snapshot("account-1", loose)).isFalse();
  }

  @Test
  void concurrentSnapshotsAndAppendsKeepTheStateCorrect() throws Exception {
    EventStore always = plain.keeping(Snapshots.of(Account.class, SnapshotPolicy.everyEvents(1)));
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<?>> all = new ArrayList<>();
      for (int i = 0; i < 100; i++) {
        all.add(threads.submit(() -> always.handle("account-1", ACCOUNT, 1)));
      }
      for (Future<?> one : all) {
        one.get();
      }
    }
    assertThat(always.state("account-1", ACCOUNT)).isEqualTo(new Account.Used(100, 100));
    stateIs(new Account.Used(100, 100));
  }

  // ---- duplicate commands

  @Test
  void deduplicatesACommandThatPrecedesTheSnapshot() {
    UUID id = UUID.randomUUID();
    store.handle("account-1", ACCOUNT, 1, id);
    deposit(30);

    assertThat(store.handle("account-1", ACCOUNT, 1, id).events()).isEmpty();
    assertThat(log.eventsReadBy(() -> store.handle("account-1", ACCOUNT, 1, id))).isLessThan(12);
    stateIs(new Account.Used(31, 31));
  }

  @Test
  void deduplicatesACommandWhoseIdWasEvictedFromTheSnapshot() {
    UUID id = UUID.randomUUID();
    store.handle("account-1", ACCOUNT, 1, id);
    List<ProposedEvent> others = new ArrayList<>();
    for (int i = 0; i < ReleasedSnapshots.MAX_IDS; i++) {
      UUID other = UUID.nameUUIDFromBytes(("other " + i).getBytes(StandardCharsets.UTF_8));
      others.add(
          new ProposedEvent(
              other,
              "Deposited",
              ContentType.JSON,
              "{\"amount\":1}".getBytes(StandardCharsets.UTF_8),
              new byte[0],
              List.of()));
    }
    log.append(Append.to("account-1", ExpectedRevision.ANY, others));
    store.state("account-1", ACCOUNT);

    assertThat(store.handle("account-1", ACCOUNT, 1, id).events()).isEmpty();
    assertThat(store.handle("account-1", ACCOUNT, 1, UUID.randomUUID()).events()).hasSize(1);
  }
}
