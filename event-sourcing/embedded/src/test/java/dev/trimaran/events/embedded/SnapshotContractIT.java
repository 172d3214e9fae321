package dev.trimaran.events.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.serialization.Shredded;
import dev.trimaran.events.toolkit.snapshot.SnapshotPolicy;
import dev.trimaran.events.toolkit.snapshot.Snapshots;
import dev.trimaran.events.toolkit.snapshot.UnusableSnapshot.Reason;
import dev.trimaran.events.toolkit.snapshot.UnusableSnapshotException;
import dev.trimaran.testsupport.Await;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A read from a snapshot either returns the same state as a full replay or fails, on every kind of
 * log. A snapshot is the "only copy" of a state once its events have been removed.
 */
@SuppressWarnings("NullAway.Init") // JUnit calls start first.
@ParameterizedClass
@EnumSource(
    value = LogKind.class,
    names = {"MEMORY", "EMBEDDED", "POSTGRES"})
class SnapshotContractIT {
  record Paid(long amount) {}

  record Noted() {}

  record Sum(long amount) {}

  record Wallet(long amount, int visits) {}

  private static final Decider<Paid, Sum, Paid> SUM = sum(() -> {});
  private static final Decider<Paid, Wallet, Paid> WALLET =
      Decider.of(
          new Wallet(0, 0),
          (paid, wallet) -> List.of(paid),
          (wallet, paid) -> new Wallet(wallet.amount() + paid.amount(), wallet.visits() + 1));
  private static final Snapshots SUMS = Snapshots.of(Sum.class, SnapshotPolicy.EXPLICIT);
  private static final Snapshots REMAINING = SUMS.replayingRemainingEvents(Sum.class);
  private static final Snapshots WALLETS = Snapshots.of(Wallet.class, SnapshotPolicy.EXPLICIT);
  private static final Snapshots CONVERTING =
      SUMS.recovering(
          Sum.class,
          old ->
              old.reason() == Reason.CONVERSIONS && old.version("Paid") == 1
                  ? Optional.of(new Sum(100 * old.as(Sum.class).amount()))
                  : Optional.empty());

  private static LogFixture fixture;
  private static EventLog shared;

  private final String stream = "account-" + UUID.randomUUID();
  private final JsonEvents euros =
      JsonEvents.of(Paid.class, Noted.class)
          .subject(Paid.class, paid -> stream)
          .skippingForgotten(Paid.class);
  private final JsonEvents cents =
      euros.changed("Paid", 1, data -> data.put("amount", 100 * data.get("amount").asLong()));
  private final EventLog log;
  private final EventStore store;

  @BeforeParameterizedClassInvocation
  static void start(LogKind kind) throws Exception {
    fixture = new LogFixture(kind);
    shared = fixture.newLog();
  }

  @AfterParameterizedClassInvocation
  static void stop() {
    fixture.close();
  }

  SnapshotContractIT(LogKind kind) throws Exception {
    log = kind == LogKind.MEMORY ? fixture.newLog() : shared;
    store = store(euros, SUMS);
    pay(1, 2, 4);
  }

  private static Decider<Paid, Sum, Paid> sum(Runnable onEvent) {
    return Decider.of(
        new Sum(0),
        (paid, sum) -> List.of(paid),
        (sum, paid) -> {
          onEvent.run();
          return new Sum(sum.amount() + paid.amount());
        });
  }

  private EventStore store(JsonEvents events, Snapshots snapshots) {
    return EventStore.over(log, events).keeping(snapshots).withContext(context -> context);
  }

  private void pay(long... amounts) {
    for (long amount : amounts) {
      store.append(stream, ExpectedRevision.ANY, List.of(new Paid(amount)));
    }
  }

  private long amount(JsonEvents events, Snapshots snapshots) {
    return store(events, snapshots).state(stream, SUM).amount();
  }

  private void snapshotAndTruncate(long before) {
    assertThat(store.snapshot(stream, SUM)).isTrue();
    log.truncate(stream, before);
    scavenge();
  }

  private void scavenge() {
    assertThatCode(() -> LogFixture.scavenge(log)).doesNotThrowAnyException();
  }

  private void assertFails(EventStore reader, Decider<Paid, ?, Paid> decider, String problem) {
    long last = log.read(Read.stream(stream)).last();
    for (Runnable read :
        List.<Runnable>of(
            () -> reader.handle(stream, decider, new Paid(1)),
            () -> reader.withLog(log).state(stream, decider),
            () -> reader.stateAt(stream, decider, last),
            () -> reader.snapshot(stream, decider))) {
      assertThatThrownBy(read::run)
          .isInstanceOf(UnusableSnapshotException.class)
          .hasMessageContainingAll(stream, problem);
    }
    assertThat(log.read(Read.stream(stream)).last()).isEqualTo(last);
  }

  private static List<RecordedEvent> snapshotsIn(EventLog log) {
    var item = new EventQuery.Item(List.of("Snapshot"), List.of());
    return log.read(Read.matching(new EventQuery(List.of(item)))).events();
  }

  private void write(String name, String type, String data) {
    var event =
        new ProposedEvent(
            UUID.randomUUID(),
            type,
            ContentType.JSON,
            data.getBytes(StandardCharsets.UTF_8),
            new byte[0],
            List.of());
    log.append(Append.to(name, ExpectedRevision.ANY, List.of(event)));
  }

  /** Saves a snapshot as release 0.5.0 does, without a tag or a record of the conversions. */
  private void snapshotWithoutRecord(long amount) {
    RecordedEvent last = log.read(Read.stream(stream)).events().getLast();
    var scratch = new MemoryEventLog();
    var writer = EventStore.over(scratch, euros).keeping(SUMS);
    writer.append(stream, ExpectedRevision.ANY, List.of(new Paid(amount)));
    writer.snapshot(stream, SUM);
    String data =
        """
        {"state":{"amount":%s},"revision":%s,"event":"%s","position":%s,\
        "commands":"","all":true,"format":1}\
        """
            .formatted(amount, last.revision(), last.id(), last.position());
    write(snapshotsIn(scratch).getLast().stream(), "Snapshot", data);
  }

  @Test
  void alternatingVersionsRebuildTheSnapshotAtTheSameEvent() {
    var withoutReplay =
        sum(() -> {
          throw new AssertionError("the snapshot was not used");
        });
    for (int i = 0; i < 4; i++) {
      EventStore version = store(i % 2 == 0 ? euros : cents, SUMS);
      assertThat(version.snapshot(stream, SUM)).isTrue();
      assertThat(version.state(stream, withoutReplay).amount()).isEqualTo(i % 2 == 0 ? 7 : 700);
    }
  }

  @Test
  void removalsUnknownTypesAndReplacementsInvalidateASnapshot() {
    store(JsonEvents.of(Noted.class).ignoringUnknown(), SUMS).snapshot(stream, SUM);
    assertThat(amount(euros, SUMS)).isEqualTo(7);
    store.snapshot(stream, SUM);
    assertThat(amount(euros.removed("Paid"), SUMS)).isZero();
    store.forget(stream);
    assertThat(store.snapshot(stream, SUM)).isTrue();
    assertThat(amount(euros.forgotten(Paid.class, erased -> new Paid(1)), SUMS)).isEqualTo(3);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void aSnapshotSurvivesTheTruncationAndScavengeOfItsEvents(int before) {
    snapshotAndTruncate(before);
    assertThat(amount(euros.changed("Noted", 1, data -> {}), SUMS)).isEqualTo(7);
    assertThat(store.stateAt(stream, SUM, 2)).isEqualTo(new Sum(7));
    assertThatThrownBy(() -> store.stateAt(stream, SUM, 1)).hasMessageContaining("were removed");
    UUID id = UUID.randomUUID();
    assertThat(store.handle(stream, SUM, new Paid(8), id).state()).isEqualTo(new Sum(15));
    store.snapshot(stream, SUM);
    pay(16);
    log.truncate(stream, 4);
    scavenge();
    assertThat(store.handle(stream, SUM, new Paid(8), id).state()).isEqualTo(new Sum(31));
    assertThat(store.stateAt(stream, SUM, 4)).isEqualTo(new Sum(31));
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void aConversionKeepsTheOriginalForARollbackUntilItIsErased(int before) {
    snapshotAndTruncate(before);
    assertFails(store(cents, SUMS), SUM, "other conversions of [Paid]");
    for (int i = 0; i < 2; i++) {
      assertThat(store(cents, Snapshots.NONE.and(CONVERTING)).snapshot(stream, SUM)).isTrue();
      scavenge();
      assertThat(amount(cents, SUMS)).isEqualTo(700);
      assertThat(amount(euros, SUMS)).isEqualTo(7);
      assertThat(store.snapshot(stream, SUM)).isTrue();
    }
    assertFails(store(cents.changed("Paid", 2, data -> {}), SUMS), SUM, "other conversions");

    store.forget(stream);
    assertThat(snapshotsIn(log))
        .filteredOn(event -> event.stream().endsWith(stream))
        .allMatch(Shredded::is);
    pay(8);
    scavenge();
    assertFails(store, SUM, "was erased");
    store(euros, SUMS.recovering(Sum.class, old -> Optional.of(new Sum(50)))).snapshot(stream, SUM);
    assertThat(amount(euros, SUMS)).isEqualTo(58);
  }

  @Test
  void aSchemaChangeAfterTruncationRequiresExplicitSnapshotRecovery() {
    snapshotAndTruncate(2);
    pay(8);
    assertFails(store(euros, WALLETS), WALLET, "has the schema Sum.");
    assertFails(store(euros, Snapshots.NONE), SUM, "has the schema Sum.");
    assertFails(store(euros, SUMS.and(Sum.class, SnapshotPolicy.EXPLICIT, 9)), SUM, "schema");
    store(euros, WALLETS.recovering(Wallet.class, old -> Optional.of(old.as(Wallet.class))))
        .snapshot(stream, WALLET);
    assertThat(store(euros, WALLETS).state(stream, WALLET)).isEqualTo(new Wallet(15, 1));
    assertThat(amount(euros, SUMS)).isEqualTo(15);
  }

  @Test
  void anUnreadableSnapshotOfATruncatedStreamFailsTheCommand() {
    snapshotAndTruncate(2);
    write(snapshotsIn(log).getLast().stream(), "Snapshot", "{}");
    assertFails(store, SUM, "cannot be read");
  }

  @Test
  void aCommandFailsIfRetentionRemovedEventsAfterTheSnapshot() {
    store.snapshot(stream, SUM);
    log.append(Append.limit(stream, 2));
    pay(8, 16);
    assertThat(amount(euros, SUMS)).isEqualTo(31);
    pay(32, 64, 128);
    assertFails(store, SUM, "ends at revision 4");
    assertThat(amount(euros, SUMS.replayingRemainingEvents(Sum.class))).isEqualTo(192);
  }

  @Test
  void aSnapshotSurvivesRetentionLimitsInStreamMetadata() {
    store.snapshot(stream, SUM);
    if (log instanceof MemoryEventLog) { // It supports neither limit in stream metadata.
      log.truncate(stream, 3);
    } else {
      write("$$" + stream, "$metadata", "{}");
      write(
          "$$" + stream,
          "$metadata",
          log instanceof EmbeddedEvents ? "{\"$maxAge\":1}" : "{\"$tb\":3}");
    }
    Await.until("the events are gone", () -> log.read(Read.stream(stream)).events().isEmpty());
    assertThat(store.handle(stream, SUM, new Paid(8)).state()).isEqualTo(new Sum(15));
  }

  @Test
  void metadataRestoresNeitherDeletedEventsNorTheirSnapshot() {
    store.snapshot(stream, SUM);
    log.delete(stream, ExpectedRevision.ANY);
    for (int paid = 0; paid < 3; paid++) {
      write("$$" + stream, "$metadata", "{\"$maxCount\":100}");
      assertThat(log.read(Read.stream(stream)).events()).hasSize(paid);
      pay(8);
      if (!(log instanceof MemoryEventLog)) { // Its new metadata has no record of the deletion.
        assertThat(amount(euros, SUMS)).isEqualTo(8 * (paid + 1));
      }
    }
    log.truncate(stream, 4);
    write("$$" + stream, "$metadata", "{}");
    assertThat(log.read(Read.stream(stream)).events()).allMatch(event -> event.revision() >= 3);
  }

  @Test
  void aRecreatedStreamDoesNotUseItsOldSnapshots() {
    snapshotAndTruncate(3);
    log.delete(stream, ExpectedRevision.ANY);
    assertThat(amount(euros, SUMS)).isZero();
    pay(8, 16);
    assertThat(amount(euros, SUMS)).isEqualTo(24);
    log.truncate(stream, 4);
    store.forget(stream);
    pay(32);
    assertFails(store, SUM, "no snapshot");
    assertThat(amount(euros, REMAINING)).isEqualTo(32);
    scavenge();
    assertThat(store(euros, REMAINING).snapshot(stream, SUM)).isTrue();
    assertThat(amount(cents, SUMS)).isEqualTo(3200);
    assertThat(
            store(euros, WALLETS.replayingRemainingEvents(Wallet.class))
                .state(stream, WALLET)
                .amount())
        .isEqualTo(32);
  }

  @Test
  void anErasureOfOlderEventsSucceedsAtTheLatestAfterTheStepsInItsError() {
    String older = stream + "-older";
    EventStore earlier = store(JsonEvents.of(Paid.class), SUMS);
    earlier.handle(older, SUM, new Paid(987_654_321));
    assertThat(earlier.snapshot(older, SUM)).isTrue();
    var declared =
        store(
            JsonEvents.of(Paid.class)
                .subject(Paid.class, paid -> paid.amount() == 987_654_321 ? older : null),
            SUMS);
    if (log instanceof EmbeddedEvents) {
      String error = catchThrowable(() -> declared.forget(older)).toString();
      String list = error.substring(error.indexOf('[') + 1, error.indexOf(']'));
      List.of(list.split(", ")).forEach(name -> log.delete(name, ExpectedRevision.ANY));
      scavenge();
    }
    assertThat(declared.forget(older)).isEqualTo(!(log instanceof EmbeddedEvents));
    assertThat(snapshotsIn(log))
        .noneMatch(
            each -> new String(each.event().data(), StandardCharsets.UTF_8).contains("987654321"));
    assertThat(declared.read(older)).isEmpty();
  }

  @Test
  void aSnapshotFirstTakenAfterATruncationCanBeRebuilt() {
    log.truncate(stream, 1);
    assertFails(store, SUM, "no snapshot");
    assertThat(store(euros, REMAINING).snapshot(stream, SUM)).isTrue();
    assertThat(amount(cents, SUMS)).isEqualTo(600);
  }

  @Test
  void anUpcasterInvalidatesALegacySnapshotOnlyWhileItsEventsExist() {
    snapshotWithoutRecord(9);
    assertThat(amount(euros, SUMS)).isEqualTo(9);
    assertThat(amount(cents, SUMS)).isEqualTo(700);
    log.truncate(stream, 2);
    assertThat(amount(cents, SUMS)).isEqualTo(9);
    assertFails(store(euros, WALLETS), WALLET, "has the schema Sum.");
    assertThat(store.snapshot(stream, SUM)).isTrue();
    assertFails(store(cents, SUMS), SUM, "other conversions");

    log.delete(stream, ExpectedRevision.ANY);
    pay(8);
    snapshotWithoutRecord(8);
    assertThat(amount(cents, SUMS)).isEqualTo(800);
  }

  @Test
  void aSlowReaderDoesNotReplaceANewerSnapshotOfATruncatedStream() {
    store.snapshot(
        stream,
        sum(() -> {
          if (log.read(Read.stream(stream)).last() == 2) {
            pay(8, 16);
            snapshotAndTruncate(4);
          }
        }));
    assertThat(amount(euros, SUMS)).isEqualTo(31);
  }

  @Test
  void aCommandThatRacesWithATruncationStartsAgainFromTheNewSnapshot() {
    var overtaken =
        sum(() -> {
          if (log.read(Read.stream(stream)).last() == 2) {
            pay(8, 16);
            snapshotAndTruncate(4);
          }
        });
    assertThat(store.handle(stream, overtaken, new Paid(32)).state()).isEqualTo(new Sum(63));
  }

  private void payAs(String subject, long amount) {
    EventStore.over(log, JsonEvents.of(Paid.class).subject(Paid.class, paid -> subject))
        .append(stream, ExpectedRevision.ANY, List.of(new Paid(amount)));
  }

  private List<RecordedEvent> keyShares() {
    return log.read(Read.stream("snapshot-keys-" + stream).from(1)).events();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "-second", "-third"})
  void erasingAnySubjectErasesATruncatedStreamsSnapshotAndItsArchive(String suffix) {
    payAs(stream + "-second", 8);
    store.snapshot(stream, SUM);
    payAs(stream + "-third", 16);
    snapshotAndTruncate(4);
    assertThat(store(cents, CONVERTING).snapshot(stream, SUM)).isTrue();
    assertThat(amount(cents, SUMS)).isEqualTo(3100);
    assertThat(amount(euros, SUMS)).isEqualTo(31);
    assertThat(keyShares()).as("one key for each set of subjects").hasSize(2 + 3);
    assertThat(snapshotsIn(log))
        .filteredOn(event -> event.stream().endsWith(stream))
        .noneMatch(
            event -> new String(event.event().data(), StandardCharsets.UTF_8).contains("amount"));

    store.forget(stream + suffix);
    assertFails(store, SUM, "was erased");
    assertFails(store(cents, SUMS), SUM, "was erased");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSnapshotOfTwoSubjectsDoesNotSurviveAConcurrentErasure(boolean hasKey) {
    payAs(stream + "-second", 8);
    if (hasKey) {
      assertThat(store.snapshot(stream, SUM)).isTrue();
    }
    pay(16);
    store.snapshot(stream, sum(() -> store.forget(stream + "-second")));
    payAs(stream + "-second", 32);
    assertThat(amount(euros, SUMS)).isEqualTo(55);
    assertThat(store.snapshot(stream, SUM)).isTrue();
    assertThat(amount(euros, SUMS)).isEqualTo(55);
  }

  @Test
  void aDeletedKeyIsReplacedAndADeletedStreamLosesItsEncryptedSnapshot() {
    payAs(stream + "-second", 8);
    store.snapshot(stream, SUM);
    log.delete("snapshot-keys-" + stream, ExpectedRevision.ANY);
    snapshotAndTruncate(3);
    assertThat(amount(euros, SUMS)).isEqualTo(15);

    log.delete(stream, ExpectedRevision.ANY);
    scavenge();
    pay(16);
    assertThat(amount(euros, SUMS)).isEqualTo(16);
    if (log instanceof PostgresEventLog) {
      assertThat(Shredded.is(keyShares().getLast())).isTrue();
    }
  }
}
