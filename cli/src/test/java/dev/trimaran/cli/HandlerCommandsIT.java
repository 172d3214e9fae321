package dev.trimaran.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import dev.trimaran.events.toolkit.process.Action;
import dev.trimaran.events.toolkit.process.Input;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.process.Stuck;
import dev.trimaran.events.toolkit.projection.JdbcDatabase;
import dev.trimaran.events.toolkit.projection.Projection;
import dev.trimaran.events.toolkit.projection.Projector;
import dev.trimaran.events.toolkit.remote.RemoteConfig;
import dev.trimaran.events.toolkit.remote.RemoteEventLog;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.subscription.Backoff;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.testsupport.Await;
import dev.trimaran.testsupport.PostgresServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The subcommands that control running workers, on both kinds of server. */
class HandlerCommandsIT {

  record Opened(String owner) {}

  @Test
  void managesTheHandlersOfATrimaranStore(@TempDir Path directory) throws Exception {
    try (var cluster = InProcessCluster.eventStore(directory, 1)) {
      manage(
          RemoteEventLog.connect(RemoteConfig.of(cluster.addresses())),
          " --timeout 60 --endpoints " + cluster.addresses());
      retrySqlProjection(directory, " --timeout 60 --endpoints " + cluster.addresses());
      manageJob(
          RemoteEventLog.connect(RemoteConfig.of(cluster.addresses())),
          " --timeout 60 --endpoints " + cluster.addresses());
    }
  }

  private static void retrySqlProjection(Path directory, String store) throws IOException {
    String model =
        """
        -- projection seen
        CREATE TABLE {seen} (stream TEXT NOT NULL);
        -- on Opened
        INSERT INTO {seen} VALUES (NULLIF(:$stream, 'b'));
        """;
    Path file = Files.writeString(directory.resolve("seen.sql"), model);
    String target = store + " --db jdbc:sqlite:" + directory.resolve("seen.db");
    Invocation.of("proj run --once " + file + target);
    assertThat(Invocation.of("proj retry --all " + file + target).err()).contains("is incomplete");
    Files.writeString(file, model.replace("'b'", "''"));
    Invocation.of("proj retry --all " + file + target).success();
    Invocation.of("stream append d Opened {}" + store).success();
    assertThat(Invocation.of("proj explain seen --lag -o json" + target).success())
        .contains("\"quarantined\":[]", "\"lag\":1,");

    Files.writeString(file, model.replace("'b'", "'d'"));
    Invocation.of("proj run --once " + file + target);
    assertThat(Invocation.of("proj skip seen --all --yes" + target).success())
        .contains("skip the failed input of every stuck stream (1)");
    Invocation.of("proj skip --all --yes " + file + target).success();
    Invocation.of("proj run --once " + file + target).success();
  }

  @Test
  void managesTheHandlersOfALogInPostgresql(@TempDir Path directory) throws Exception {
    try (var server = PostgresServer.start(directory, FreePorts.pick())) {
      String target = " --timeout 60 --db " + server.url() + "&schema=bank";
      Invocation.of("handler list" + target).assertFails(1, "bank");
      Invocation.of("handler list --user me" + target).assertFails(2, "--user applies to");
      Invocation.of("handler list" + target + "&password=a").assertFails(2, "PGPASSWORD");
      Invocation.of("handler list" + target.replace("user=", "user=no")).assertFails(6, "denied");
      Invocation.of("stream schema --schema a;b").assertFails(2, "--schema");
      server.execute(Invocation.of("stream schema --schema bank").success());
      var database = new JdbcDatabase(server.url());
      manage(PostgresEventLog.builder(database).schema("bank").createSchema(false).open(), target);
      manageJob(PostgresEventLog.builder(database).schema("bank").open(), target);
      manageProjection(
          database,
          " --db postgresql://test@127.0.0.1:" + server.port() + "/postgres?schema=public");
      server.kill();
      Invocation.of("handler list --timeout 0.1 --db " + server.url())
          .assertFails(3, "cannot reach");
    }
  }

  private static void manageJob(EventLog log, String target) {
    var down = new AtomicBoolean(true);
    var calls = new AtomicInteger();
    try (var store = EventStore.over(log, JsonEvents.of(Opened.class))) {
      var job =
          store
              .job(
                  "invoices",
                  _ -> {
                    calls.incrementAndGet();
                    if (down.get()) {
                      throw new IOException("printer\njammed");
                    }
                  })
              .cron("0 0 29 2 *", java.time.ZoneId.of("UTC"))
              .retrying(Backoff.NONE)
              .start();
      String next = job.status().nextRun().orElseThrow().toString();
      assertThat(Invocation.of("job list" + target).success())
          .containsPattern("invoices +0 0 29 2 \\* UTC +- +- +" + next);
      Invocation.of("job run invoice" + target).assertFails(4, "[invoices]");
      Invocation.of("job retry invoices" + target).assertFails(4, "no stuck run");
      Invocation.of("job skip invoices" + target).assertFails(4, "job skip invoices " + next);
      Invocation.of("job skip invoices tomorrow" + target).assertFails(2, "not a time");
      Invocation.of("job skip invoices " + next + target).success();
      assertThat(job.status().nextRun().orElseThrow().toString()).isGreaterThan(next);

      Invocation.of("job run invoices" + target).success();
      Await.asserted(() ->
          assertThat(Invocation.of("job list" + target).success())
              .contains(" stuck ", "printer jammed"));
      Invocation.of("job retry invoices" + target).success();
      Await.until("the retry", () -> calls.get() == 2);
      down.set(false);
      Invocation.of("job skip invoices" + target).success();
      assertThat(Invocation.of("job explain invoices -o json" + target).success())
          .contains("\"outcome\":\"skipped\"");
      job.close();
      Invocation.of("job delete invoices --yes" + target).success();
      assertThat(Invocation.of("job list" + target).success()).doesNotContain("invoices");
    }
  }

  private static void manage(EventLog log, String target) throws Exception {
    var down = new AtomicBoolean(true);
    List<String> sent = new CopyOnWriteArrayList<>();
    try (var store = EventStore.over(log, JsonEvents.of(Opened.class))) {
      store.append("a", ExpectedRevision.ANY, List.of(new Opened("ann")));
      store.append("b", ExpectedRevision.ANY, List.of(new Opened("bad"), new Opened("bob")));
      var handler =
          store
              .handler("mail")
              .retrying(Backoff.NONE)
              .on(
                  Opened.class,
                  (event, call) -> {
                    if (down.get()) {
                      throw new IOException("mailbox\nfull");
                    }
                    sent.add(event.owner());
                  })
              .start();
      Await.until(
          "two stuck streams",
          () ->
              Invocation.of("handler list" + target)
                  .success()
                  .matches("(?s).*mail +\\d+ +0 +2 +held.*"));
      assertThat(Invocation.of("handler explain mail" + target).success())
          .containsPattern("\nb +\\d+ .*mailbox full");
      Invocation.of("handler explain male" + target).assertFails(4, "[mail]");
      Invocation.of("handler retry mail c" + target).assertFails(4, "not stuck");

      down.set(false);
      Invocation.of("handler retry mail" + target).assertFails(2, "or --all");
      Invocation.of("handler retry mail a --all" + target).assertFails(2, "or --all");
      Invocation.of("handler retry mail --all --skip" + target).assertFails(2, "discards");
      Invocation.of("handler retry male --all" + target).assertFails(4, "[mail]");
      Invocation.of("handler skip mail" + target).assertFails(2, "or --all");
      assertThat(Invocation.of("handler skip mail --all" + target).err()).contains("not confirmed");
      Invocation.of("handler retry mail a" + target).success();
      Invocation.of("handler retry mail b --skip" + target).success();
      Await.until("both streams", () -> sent.containsAll(List.of("ann", "bob")));
      handler.close();
      assertThat(sent).hasSize(2);
      assertThat(Invocation.of("handler retry mail --all" + target).success())
          .contains("Nothing is stuck");
      assertThat(Invocation.of("handler skip mail --all --yes" + target).success())
          .contains("Nothing can be skipped");
      store.append("c", ExpectedRevision.ANY, List.of(new Opened("cy")));
      assertThat(Invocation.of("handler list -o json" + target).success())
          .contains("\"lag\":1,\"leased\":false", "\"lag_events\":1,", "\"lag_seconds\":");
      Invocation.of("handler reset mail --yes" + target).success();
      assertThat(Invocation.of("handler list -o json" + target).success()).contains("\"lag\":4");
      Invocation.of("handler delete mail --yes" + target).success();
      assertThat(Invocation.of("handler list" + target).success()).doesNotContain("mail");
      manageProcess(store, target);
      eraseProcesses(store, target);
    }
  }

  private static void eraseProcesses(EventStore store, String target) throws Exception {
    Decider<Input<Opened>, Integer, Action> remembering =
        Decider.of(
            0,
            (input, state) ->
                List.of(
                    new Action.Remember(new Opened("secret")),
                    input.equals(new Input.Happened<>(new Opened("ann")))
                        ? new Action.Remind("late", Duration.ofDays(1))
                        : new Action.End()),
            (state, action) -> state);
    try (var worker =
        store.worker(
            ProcessDefinition.of("notes", remembering)
                .follows(Opened.class, Opened::owner)
                .remembers(Opened.class))) {
      worker.runOnce(Duration.ZERO);
    }
    String deadlines = "process deadlines" + target + " notes";
    assertThat(Invocation.of(deadlines).success()).containsPattern("\nann +late ");
    assertThat(Invocation.of(deadlines + " --max 0 -o json").success())
        .contains("\"total\":1,\"deadlines\":[]");
    assertThat(Invocation.of(deadlines + " --overdue").success()).doesNotContain("ann");
    assertThat(Invocation.of(deadlines + " bob").success()).doesNotContain("ann");
    String erase = "process erase" + target + " notes";
    Invocation.of(erase + " --yes").assertFails(2, "either the ID of a process or --ended");
    Invocation.of(erase + " --ended").assertFails(1, "not confirmed");
    Invocation.of(erase + " ann --yes").assertFails(4, "--force");
    assertThat(Invocation.of(erase + " --ended --yes -o json").success()).contains("\"erased\":3");
    assertThat(Invocation.of(erase + " ann --force --yes").success())
        .contains("dropped: deadline late", "stream scavenge");
    Invocation.of("stream scavenge" + target).success();
    assertThat(store.log().read(Read.matching(EventQuery.ALL)).events())
        .noneMatch(
            each -> new String(each.event().data(), StandardCharsets.UTF_8).contains("secret"));
  }

  private static void manageProcess(EventStore store, String target) throws Exception {
    Decider<Input<Opened>, Integer, Action> failing =
        Decider.of(
            0,
            (input, state) -> {
              throw new IllegalStateException("no address");
            },
            (state, action) -> state);
    try (var worker =
        store.worker(
            ProcessDefinition.of("welcome", failing).follows(Opened.class, Opened::owner))) {
      worker.runOnce(Duration.ZERO);
      assertThat(Invocation.of("process list" + target).success())
          .containsPattern("welcome +\\d+ +0 +4");
      assertThat(Invocation.of("process explain welcome" + target).success())
          .containsPattern("\nann .*no address");
      Invocation.of("process skip welcome ann" + target).success();
      worker.runOnce(Duration.ZERO);
      assertThat(worker.stuck()).extracting(Stuck::key).containsExactly("bad", "bob", "cy");
      assertThat(Invocation.of("process retry welcome --all" + target).success())
          .contains("every stuck process (3)");
    }
    Invocation.of("process delete welcome-ann --yes" + target).assertFails(4, "dashes");
  }

  /**
   * The CLI cannot reach this log. PostgreSQL rejects both the event's text and its stream's name.
   */
  private static void manageProjection(JdbcDatabase database, String target) throws Exception {
    var store = EventStore.over(new MemoryEventLog(), JsonEvents.of(Opened.class));
    store.append("a\0", ExpectedRevision.ANY, List.of(new Opened("ann\0")));
    var owners =
        Projection.named("owners")
            .schema("CREATE TABLE {owners} (name TEXT)")
            .on(
                Opened.class,
                (event, db) -> db.update("INSERT INTO {owners} VALUES (?)", event.owner()));
    try (var running = Projector.of(store.log(), store.events(), database).async(owners)) {
      Await.until("the projection stops", () -> running.failure().isPresent());
      assertThat(Invocation.of("proj explain owners" + target).success())
          .contains("the projection has stopped");
      Invocation.of("proj retry owners b" + target).assertFails(4, "not stuck");
      Invocation.of("proj skip owners a\0" + target).success();
      Await.until(
          "the event is skipped",
          () -> Projector.list(database).getFirst().quarantined().isEmpty());
      Invocation.of("proj delete owners --yes" + target).assertFails(4, "is running");
    }
    Invocation.of("proj delete owners --yes" + target).success();
    assertThat(Projector.list(database)).isEmpty();
  }
}
