package dev.trimaran.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import dev.trimaran.events.toolkit.process.Action;
import dev.trimaran.events.toolkit.process.Input;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.projection.JdbcDatabase;
import dev.trimaran.events.toolkit.projection.Projection;
import dev.trimaran.events.toolkit.projection.Projector;
import dev.trimaran.events.toolkit.remote.RemoteConfig;
import dev.trimaran.events.toolkit.remote.RemoteEventLog;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.snapshot.SnapshotPolicy;
import dev.trimaran.events.toolkit.snapshot.Snapshots;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.testsupport.Await;
import dev.trimaran.testsupport.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imports an event log from a real PostgreSQL into a real event store. */
class PostgresImportIT {

  private static final String EQUAL = "the source and the target are equal";
  private static final AtomicInteger SCHEMAS = new AtomicInteger();

  @AutoClose private static PostgresServer postgres;

  private final String schema = "log" + SCHEMAS.incrementAndGet();
  private final String command = "import " + url() + "&schema=" + schema;
  private final JdbcDatabase database = new JdbcDatabase(url());

  @AutoClose
  private final PostgresEventLog source = PostgresEventLog.builder(database).schema(schema).open();

  @AutoClose private final InProcessCluster target;

  PostgresImportIT(@TempDir Path directory) throws IOException, SQLException {
    target = InProcessCluster.eventStore(directory, 1);
    execute("UPDATE %s.event_log SET retention = '0'");
  }

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    postgres = PostgresServer.start(directory, FreePorts.pick(), "fsync=off");
  }

  private static String url() {
    return postgres.url();
  }

  private void execute(String sql) throws SQLException {
    postgres.execute(sql.replace("%s", schema));
  }

  private static Append events(String stream, int count, int bytes) {
    byte[] metadata = "{ \"by\": \"Zoë\" }".getBytes(UTF_8);
    return Append.to(
        stream,
        ExpectedRevision.ANY,
        Stream.generate(UUID::randomUUID)
            .map(id ->
                new ProposedEvent(
                    id,
                    "Scanned",
                    ContentType.BINARY,
                    new byte[bytes],
                    metadata,
                    List.of("z", "a,\"b")))
            .limit(count)
            .toList());
  }

  private void append(String stream, int count) {
    source.append(events(stream, count, 3));
  }

  private RunningCommand follow() throws IOException {
    return new RunningCommand(command + " --follow --endpoints " + target.addresses())
        .awaitNote("following changes");
  }

  private long revision(String stream) throws IOException {
    return target.parts().reader().state(stream).revision();
  }

  private void hideEvents(String suffix) {
    source.append(Append.limit("limited-" + suffix, 2));
    append("limited-" + suffix, 1);
    append("limited-" + suffix, 1);
    source.truncate("truncated-" + suffix, 3);
    source.delete("deleted-" + suffix, ExpectedRevision.ANY);
    source.delete("revived-" + suffix, ExpectedRevision.ANY);
    append("revived-" + suffix, 1);
  }

  @Test
  void preservesEveryStreamThroughRemovalsAndCrashes() throws Exception {
    List<String> streams =
        Stream.of("limited", "truncated", "deleted", "revived")
            .flatMap(name -> Stream.of(name + "-before", name + "-during"))
            .toList();
    streams.forEach(stream -> append(stream, 5));
    hideEvents("before");
    source.append(events("large", 3, 1 << 20));
    append("many", 5000);

    Process killed =
        Invocation.inChildJvm(command + " --follow --endpoints " + target.addresses(), "128m")
            .start();
    try {
      Await.until("the copy has begun", () -> revision("large") >= 0);
    } finally {
      killed.destroyForcibly().waitFor();
    }
    RunningCommand running = follow().awaitNote("resuming at position");
    hideEvents("during");
    postgres.kill();
    running.awaitNote("retrying: cannot reach PostgreSQL");
    postgres.restart();
    append("many", 1000);
    target.restart();
    append("many", 1);
    execute("UPDATE %s.event_log SET read_only = true");

    assertThat(running.assertSucceeds()).contains(EQUAL).doesNotContain("still accepts writes");
    assertThatThrownBy(() -> append("many", 1)).isInstanceOf(EventLogException.class);
    assertThat(revision("many")).isEqualTo(6000);
    assertThat(revision("$import-gaps")).as("the source had removed events").isGreaterThan(99);
    try (EventLog copy = RemoteEventLog.connect(target.addresses())) {
      for (String stream : streams) {
        assertThat(copy.read(Read.stream(stream)))
            .usingRecursiveComparison()
            .ignoringFields("next")
            .isEqualTo(source.read(Read.stream(stream)));
      }
      copy.append(events("limited-before", 1, 1));
      assertThat(copy.read(Read.stream("limited-before")).events()).hasSize(2);
    }
  }

  record Moved(String person, String street) {}

  private void move(String stream, String person, String street) {
    Decider<Moved, Moved, Moved> home =
        Decider.of(new Moved("", ""), (move, state) -> List.of(move), (state, move) -> move);
    EventStore store =
        EventStore.over(
                source,
                JsonEvents.of(Moved.class)
                    .subject(Moved.class, Moved::person)
                    .skippingForgotten(Moved.class))
            .keeping(Snapshots.of(Moved.class, SnapshotPolicy.EXPLICIT));
    store.handle(stream, home, new Moved(person, street));
    store.snapshot(stream, home);
  }

  private String onSource(String line) {
    return Invocation.of("stream " + line + " --db " + url() + "&schema=" + schema).success();
  }

  @Test
  void requiresAMasterKeyAndAppliesErasuresToTheTarget(@TempDir Path directory) throws Exception {
    move("home-1", "ann", "Elm");
    move("home-2", "bob", "Oak");
    move("home-3", "cy", "Ash");
    assertThat(onSource("list")).contains("home-1", "home-3");
    assertThat(onSource("read home-1")).contains("0@home-1", "Elm");
    String snapshots = onSource("read $all").replaceFirst("(?s).*(snapshot-\\S+-home-).*", "$1");
    onSource("forget ann --yes");
    assertThat(target.attempt(command).failure()).contains("--events-master-key-file");
    assertThat(revision("home-1")).isNegative();

    Path key =
        Files.writeString(Files.createTempFile(directory, "master", ".key"), "ab".repeat(32));
    target.recreate("--events-master-key-file=" + key);
    var running =
        new RunningCommand(command + " --follow --endpoints " + target.addresses())
            .awaitNote("following changes");
    onSource("forget bob --yes");
    move("home-2", "bob", "Fir");
    source.delete("home-3", ExpectedRevision.ANY);
    assertThat(onSource("scavenge")).contains("erased events and snapshots: 2");
    assertThat(onSource("read $all")).contains("Fir").doesNotContain("Elm", "Oak", "Ash");
    execute("UPDATE %s.event_log SET read_only = true");

    assertThat(running.assertSucceeds())
        .contains(EQUAL, "a scavenge of the target has been started");
    assertThat(target.attempt("stream read " + snapshots + 3).failure()).contains(snapshots + 3);
    assertThat(target.attempt("stream read " + snapshots + 2).success()).contains("Fir");
    assertThat(target.attempt("stream read $all").success())
        .contains("Fir")
        .doesNotContain("Elm", "Oak");
  }

  @Test
  void stopsIfTheTargetIsNotAPrefixOfTheSource() throws Exception {
    append("order-1", 3);
    target.attempt("stream append other-1 Placed {}").success();
    assertThat(target.attempt(command).failure())
        .contains("at position 0, the target has event 0@other-1");
    assertThat(revision("order-1")).isNegative();

    target.recreate();
    RunningCommand running = follow();
    execute("UPDATE %s.events SET tags = '{}' WHERE revision = 2");
    assertThat(target.attempt(command).failure()).contains("a different event 2@order-1");
    target.attempt("stream append other-1 Placed {}").success();
    assertThat(running.result().failure())
        .contains("at position 103, the target has event 0@other-1");
  }

  @Test
  void stopsIfTheSourceLosesEventsInAFailover() throws Exception {
    append("order-1", 3);
    RunningCommand running = follow();
    execute("UPDATE %s.events SET id = gen_random_uuid() WHERE revision = 2");
    postgres.restart();
    assertThat(running.cutOver().result().failure()).contains("a different event 2@order-1");
  }

  @Test
  void doesNotCompleteWithAnOpenTransactionOrAWrongSource() throws Exception {
    try (Connection connection = database.getConnection()) {
      connection.setAutoCommit(false);
      source.inTransaction(connection).append(events("order-1", 1, 1));
      assertThat(target.attempt(command).failure()).contains("has not committed");
      connection.commit();
    }
    assertThat(target.attempt(command).success())
        .contains(EQUAL, "still accepts writes")
        .containsPattern("events written +1\n");

    for (String option :
        List.of("--overwrite", "--skip-unsupported", "--state=s", "--translate=1")) {
      assertThat(target.attempt(command + " " + option).failure()).contains("does not apply");
    }
    assertThat(target.attempt(command + "%22x").failure()).contains("contains no event log");
    assertThat(target.attempt(command.replace("=test", "=nobody")).failure())
        .contains("denied access");
    append("order-1", 2);
    execute("DELETE FROM %s.events WHERE revision = 1");
    assertThat(target.attempt(command).failure()).contains("1@order-1 has been deleted");
    execute("UPDATE %s.event_log SET format = 2");
    assertThat(target.attempt(command).failure()).contains("has format 2");
  }

  @Test
  void anApplicationContinuesOnASecuredTargetWithoutRepetition(@TempDir Path directory)
      throws Exception {
    Path password = Files.writeString(directory.resolve("password"), "a long password");
    var bank = new Bank();
    var commandId = UUID.randomUUID();
    EventStore before = Bank.open(source);
    before.handle("account-1", bank.account, 1, commandId);
    bank.depositAndProcess(before, 2, database);
    assertThat(before.snapshot("account-1", bank.account)).isTrue();
    before.handle("account-1", bank.account, 3); // No consumer sees this event before the move.

    target.recreate("--events-authentication=on", "--events-admin-password-file=" + password);
    assertThat(target.attempt(command + " --user admin --password-file " + password).success())
        .contains(EQUAL);
    assertThat(revision("$user-admin")).isZero();

    var config = RemoteConfig.of(target.addresses()).withLogin("admin", "a long password");
    try (EventStore after = Bank.open(RemoteEventLog.connect(config))) {
      bank.replayed.clear();
      assertThat(after.state("account-1", bank.account)).isEqualTo(new Balance(6));
      assertThat(bank.replayed).as("the events after the snapshot").containsExactly(3);
      after.handle("account-1", bank.account, 1, commandId);
      bank.depositAndProcess(after, 4, database);

      assertThat(bank.projected).containsExactly(1, 2, 3, 4);
      assertThat(bank.mailed).containsExactly(1, 2, 3, 4);
      assertThat(after.read("points")).isEqualTo(Stream.of(1, 2, 3, 4).map(Rewarded::new).toList());
    }
  }

  sealed interface Event {}

  record Deposited(int amount) implements Event {}

  record Rewarded(int amount) implements Event {}

  record Reward(int amount) {}

  record Balance(int amount) {}

  /** An application with snapshots, a projection, a process manager and a handler. */
  private static final class Bank {

    final List<Integer> replayed = new CopyOnWriteArrayList<>();
    final List<Integer> projected = new CopyOnWriteArrayList<>();
    final List<Integer> mailed = new CopyOnWriteArrayList<>();

    final Decider<Integer, Balance, Deposited> account =
        Decider.of(
            new Balance(0),
            (amount, _) -> List.of(new Deposited(amount)),
            (balance, event) -> {
              replayed.add(event.amount());
              return new Balance(balance.amount() + event.amount());
            });

    static EventStore open(EventLog log) {
      return EventStore.over(log, JsonEvents.of(Event.class))
          .keeping(Snapshots.of(Balance.class, SnapshotPolicy.everyEvents(100)));
    }

    private static ProcessDefinition<Integer, Deposited> rewards() {
      Decider<Reward, Integer, Rewarded> points =
          Decider.of(0, (reward, _) -> List.of(new Rewarded(reward.amount())), (state, _) -> state);
      Decider<Input<Deposited>, Integer, Action> process =
          Decider.of(
              0,
              (input, _) ->
                  input instanceof Input.Happened<Deposited>(var event)
                      ? List.of(new Action.Send("points", new Reward(event.amount())))
                      : List.of(),
              (state, _) -> state);
      return ProcessDefinition.of("rewards", process)
          .follows(Deposited.class, _ -> "all")
          .lease(Duration.ofSeconds(2))
          .commands(Reward.class, points);
    }

    void depositAndProcess(EventStore store, int amount, JdbcDatabase readModel)
        throws InterruptedException {
      long position = store.handle("account-1", account, amount).position();
      Projection deposits =
          Projection.named("deposits")
              .on(Deposited.class, (event, _) -> projected.add(event.amount()));
      try (var projection = Projector.of(store.log(), store.events(), readModel).async(deposits);
          var handler =
              store
                  .handler("mail")
                  .on(Deposited.class, (event, _) -> mailed.add(event.amount()))
                  .start();
          var _ = store.worker(rewards()).start()) {
        assertThat(projection.await(position, Await.TIMEOUT)).isTrue();
        assertThat(handler.await(position, Await.TIMEOUT)).isTrue();
        Await.until(
            "the process has sent its command",
            () -> store.read("points").contains(new Rewarded(amount)));
      }
    }
  }
}
