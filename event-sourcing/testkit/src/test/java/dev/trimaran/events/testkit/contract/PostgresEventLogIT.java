package dev.trimaran.events.testkit.contract;

import static dev.trimaran.events.testkit.contract.Samples.all;
import static dev.trimaran.events.testkit.contract.Samples.any;
import static dev.trimaran.events.testkit.contract.Samples.event;
import static dev.trimaran.events.testkit.contract.Samples.events;
import static dev.trimaran.events.testkit.contract.Samples.ids;
import static dev.trimaran.events.testkit.contract.Samples.readAll;
import static dev.trimaran.events.testkit.contract.Samples.stream;
import static dev.trimaran.events.testkit.contract.Samples.tagged;
import static dev.trimaran.events.testkit.contract.Samples.unless;
import static dev.trimaran.events.testkit.contract.Samples.written;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.EventLogException.Kind;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.testsupport.Await;
import dev.trimaran.testsupport.PostgresServer;
import dev.trimaran.testsupport.Seeds;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Runs the contract against a real PostgreSQL server, and tests PostgreSQL-specific behavior. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class PostgresEventLogIT extends EventLogContract
    implements HandlerContract, ErasureContract {

  private static final Duration DAY = Duration.ofDays(1);
  private static final Read EVERYTHING = Read.matching(EventQuery.ALL);

  private PostgresServer server;
  private HikariDataSource pool;
  private PostgresEventLog shared;

  @BeforeAll
  void start(@TempDir Path directory) throws Exception {
    server = PostgresServer.start(directory, FreePorts.pick(), "fsync=off", "autovacuum=off");
    pool = pool(8);
    shared = PostgresEventLog.open(pool);
  }

  @AfterAll
  void stop() throws Exception {
    pool.close();
    server.close();
  }

  @Override
  public EventLog log() {
    return shared;
  }

  @Test
  void batchesAgreeWithTheMemoryLog() {
    Seeds.forEach(
        1,
        seed -> {
          String schema = "model" + Long.toHexString(seed);
          PostgresEventLog log = in(schema).open();
          var model = new LogModel(seed);
          for (int round = 0; round < 6; round++) {
            List<Append> appends = round < 2 ? model.independentAppends() : model.appends(40);
            List<Future<AppendResult>> results = batch(log, schema, appends);
            for (int i = 0; i < appends.size(); i++) {
              model.check(appends.get(i), results.get(i).get());
            }
            model.checkReads(log);
          }
          assertThat(number("SELECT count(DISTINCT xmin::text) FROM " + schema + ".events"))
              .isEqualTo(6);
          for (int round = 0; round < 30; round++) {
            model.appends(4).forEach(alone -> model.check(alone, log.append(alone)));
          }
          model.checkReads(log);
        });
  }

  @Test
  void aBadAppendFailsAloneAndLeavesNoGap() throws Exception {
    PostgresEventLog log = in("bad").open();
    server.execute("ALTER TABLE bad.events ADD CHECK (stream <> 'b')");
    var results = batch(log, "bad", List.of(one("a"), one("b"), one("c")));
    assertThatThrownBy(results.get(1)::get).hasCauseInstanceOf(EventLogException.class);
    assertThat(results.get(2).get()).isEqualTo(new AppendResult.Written(List.of(0L), 101, false));
  }

  @Test
  void anInterruptedAppendLeavesTheQueue() throws Exception {
    PostgresEventLog log = in("interrupt").open();
    try (Connection holder = transaction()) {
      written(log.inTransaction(holder), one("a"));
      var leader = async(() -> log.append(one("a")));
      awaitLockWait();
      var queued = new FutureTask<>(() -> log.append(one("b")));
      startUntilParked(queued).interrupt();
      assertThatThrownBy(queued::get).hasMessageContaining("was not sent");
      holder.commit();
      leader.get();
    }
    assertThat(readAll(log, EVERYTHING))
        .extracting(RecordedEvent::stream)
        .containsExactly("a", "a");
  }

  @Test
  void aConditionSeesTheCommitThatItWaitedFor() throws Exception {
    try (HikariDataSource strict = pool(1);
        Connection holder = transaction()) {
      strict.setAutoCommit(false);
      strict.setTransactionIsolation("TRANSACTION_REPEATABLE_READ");
      PostgresEventLog log =
          PostgresEventLog.builder(strict).schema("waited").lockTimeout(DAY).open();
      written(log.inTransaction(holder), all(any("a", event("Taken", "seat"))));
      var second = async(() -> log.append(unless(tagged("seat"), -1, any("b", event("Taken")))));
      awaitLockWait();
      holder.commit();
      assertThat(second.get()).isEqualTo(new AppendResult.ConditionFailed(100));
      written(log, one("b"));
      assertThat(number("SELECT count(*) FROM waited.events")).isEqualTo(2);
    }
  }

  @Test
  void aTransactionBlocksWritersAndItsRollbackLeavesNoTrace() throws Exception {
    PostgresEventLog log = in("undone").lockTimeout(Duration.ofMillis(20)).open();
    try (Connection first = transaction();
        Connection second = transaction()) {
      EventLog view = log.inTransaction(first);
      written(view, one("a"));
      assertThat(stream(view, "a")).hasSize(1);
      assertThat(number(first, "SELECT current_setting('lock_timeout')")).isZero();
      rejects(Kind.UNAVAILABLE, "open transaction", () -> log.append(first("b")));
      rejects(Kind.UNAVAILABLE, "open transaction", () -> log.inTransaction(second).forget("b"));
      rejects(Kind.UNAVAILABLE, "after the commit", () -> log.awaitBeyond(99, DAY));
      log.checkCanAwait(-1);
      String holder = "(process " + number(first, "SELECT pg_backend_pid()") + " of application";
      for (EventLog other : List.of(log, log.inTransaction(second))) {
        assertThatThrownBy(async(() -> other.append(first("b")))::get)
            .hasMessageContainingAll("(lockTimeout)", holder, "idle in transaction", " s ago");
      }
      first.rollback();
      assertThat(log.awaitBeyond(-1, Duration.ZERO)).isFalse();
      // A rejected append does not keep the lock.
      assertThat(view.delete("a", ExpectedRevision.STREAM_EXISTS))
          .isInstanceOf(AppendResult.Refused.class);
      assertThat(written(log.inTransaction(second), one("b")).position()).isEqualTo(100);
      second.commit();
      assertThat(stream(log, "b")).hasSize(1);
    }
  }

  @Test
  void anIdleTransactionLosesTheLock() throws Exception {
    PostgresEventLog log = in("frozen").timeout(Duration.ofSeconds(1)).open();
    try (Connection frozen = DriverManager.getConnection(server.url())) {
      frozen.setAutoCommit(false);
      written(log.inTransaction(frozen), one("a"));
      assertThat(async(() -> written(log, one("b"))).get().position()).isEqualTo(100);
      assertThatThrownBy(frozen::commit).isInstanceOf(SQLException.class);
    }
  }

  @Test
  void rejectsUnsafeConnections() throws Exception {
    try (Connection connection = pool.getConnection()) {
      EventLog view = shared.inTransaction(connection);
      rejects(Kind.INVALID, "auto-commit", () -> view.append(one("a")));
      connection.setAutoCommit(false);
      number(connection, "SELECT length(set_config('synchronous_commit', 'off', true))");
      rejects(Kind.INVALID, "synchronous_commit", () -> view.append(first("a")));
      connection.rollback();
      connection.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
      rejects(Kind.INVALID, "READ COMMITTED", () -> view.append(first("a")));
    }
    try (HikariDataSource lossy = pool(1);
        HikariDataSource dirty = pool(1)) {
      lossy.setConnectionInitSql("SET synchronous_commit = off");
      rejects(Kind.INVALID, "synchronous_commit", () -> PostgresEventLog.open(lossy));
      dirty.setAutoCommit(false);
      dirty.setSchema("information_schema");
      written(PostgresEventLog.open(dirty), one("a"));
      try (Connection same = dirty.getConnection()) {
        assertThat(same.getSchema()).isEqualTo("information_schema");
      }
    }
  }

  @Test
  void leavesTheTransactionOfATransactionAwareDataSourceOpen() throws Exception {
    try (Connection own = pool.getConnection()) {
      Connection bound =
          proxy(
              Connection.class,
              (self, method, arguments) -> {
                try {
                  return method.getName().equals("close") ? null : method.invoke(own, arguments);
                } catch (InvocationTargetException e) {
                  throw e.getCause();
                }
              });
      var log = PostgresEventLog.open(proxy(DataSource.class, (self, method, arguments) -> bound));
      own.setAutoCommit(false);
      number(own, "SELECT set_config('application.tenant', '7', true)");
      rejects(Kind.INVALID, "open transaction", () -> log.read(EVERYTHING));
      rejects(Kind.INVALID, "open transaction", () -> log.append(one("a")));
      assertThat(number(own, "SHOW application.tenant")).isEqualTo(7);
    }
  }

  @Test
  void aReadRetriesWhileTheServerRestarts() throws Exception {
    var script = new ArrayDeque<Callable<Connection>>();
    DataSource source =
        proxy(
            DataSource.class,
            (self, method, arguments) ->
                script.isEmpty() ? pool.getConnection() : script.remove().call());
    PostgresEventLog log = PostgresEventLog.open(source);
    Connection lost = DriverManager.getConnection(server.url());
    lost.close();
    script.add(() -> lost);
    for (String state : List.of("08001", "57P03")) {
      script.add(() -> {
        throw new SQLException("restarting", state);
      });
    }
    assertThat(stream(log, "absent")).isEmpty();
    assertThat(script).isEmpty();
  }

  @Test
  void explainsThePreparedStatementErrorsOfAPooler() {
    for (String state : List.of("42P05", "26000")) {
      DataSource source =
          proxy(
              DataSource.class,
              (self, method, arguments) -> {
                throw new SQLException("prepared statement S_1", state);
              });
      rejects(Kind.INVALID, "prepareThreshold=0", () -> PostgresEventLog.open(source));
    }
  }

  private static <T> T proxy(Class<T> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  @Test
  void recreatingStreamsInABatchWritesMetadataWithoutPositionGaps() throws Exception {
    PostgresEventLog log = in("revived").open();
    for (String name : List.of("a", "b", "c")) {
      written(log, one(name));
      written(log, document("$$" + name, "{\"x\":[1e3],\"$tb\":" + Long.MAX_VALUE + "}", ""));
    }
    Append replacing = all(any("c", event("A")), document("$$c", "{}", "").writes().getFirst());
    var results = batch(log, "revived", List.of(one("a"), one("b"), replacing, one("a")));
    assertThat(results.get(0).get()).isEqualTo(new AppendResult.Written(List.of(1L), 106, false));
    assertThat(results.get(3).get()).isEqualTo(new AppendResult.Written(List.of(2L), 113, false));
    assertThat(number("SELECT count(*) FROM revived.events")).isEqualTo(14);
    assertThat(stream(log, "$$b").getLast().event().data())
        .asString(StandardCharsets.UTF_8)
        .isEqualTo("{\"x\":[1e3],\"$tb\":1}");
    assertThat(stream(log, "c")).as("the new metadata keeps the deleted event hidden").hasSize(1);
  }

  @Test
  void aNotificationWakesASubscriberOfAnotherInstance() throws Exception {
    try (PostgresEventLog log = in("woken").pollInterval(DAY).open()) {
      PostgresEventLog writer = in("woken").open();
      // The first wake-up may come from the start of the listener. The others cover each SQL path.
      for (Append append :
          List.of(
              one("a"),
              one("a"),
              first("b"),
              Append.to("c", ExpectedRevision.NO_STREAM, events(2)))) {
        long last = Samples.lastPosition(writer);
        var waiting = new FutureTask<>(() -> log.awaitBeyond(last, DAY));
        startUntilParked(waiting);
        Await.until("the log listens", () -> sessions("query = 'LISTEN \"woken\"'") > 0);
        written(writer, append);
        // The listener also wakes subscribers when it renews its connection, after 30 seconds.
        assertThat(waiting.get(25, TimeUnit.SECONDS)).isTrue();
      }
    }
  }

  @Test
  void pollsIfThePoolCannotSpareAConnection() throws Exception {
    try (HikariDataSource single = pool(1);
        PostgresEventLog log = PostgresEventLog.builder(single).schema("single").open()) {
      var waiting = async(() -> log.awaitBeyond(100, DAY));
      assertThat(log.awaitBeyond(-1, Duration.ofMillis(100))).isFalse();
      written(log, one("a"));
      written(in("single").open(), one("a"));
      assertThat(waiting.get(25, TimeUnit.SECONDS)).isTrue();
    }
  }

  @Test
  void removesHiddenEventsAfterTheRetentionTime() throws Exception {
    PostgresEventLog log = in("bounded").open();
    for (String name : List.of("idle", "busy")) {
      written(log, Append.limit(name, 1));
      written(log, all(any(name, event("A", "t"), event("A", "t"), event("A", "t"))));
    }
    assertThat(readAll(log, EVERYTHING)).hasSize(6);
    server.execute("UPDATE bounded.event_log SET retention = '0'");
    written(log, one("busy"));
    assertThat(readAll(log, EVERYTHING))
        .extracting(RecordedEvent::revision)
        .containsExactly(2L, 3L);
    assertThat(number("SELECT count(*) FROM bounded.event_tags")).isEqualTo(1);
    assertThat(number("SELECT count(*) FROM bounded.hidden_events")).isZero();
  }

  @Test
  void plansForAnEmptyTableStillUseTheRightIndexes() throws Exception {
    PostgresEventLog log = in("plans").open();
    server.execute("VACUUM ANALYZE plans.events, plans.event_tags");
    try (Connection connection = transaction()) {
      EventLog view = log.inTransaction(connection);
      lookUp(view);
      lookUp(view);
      List<ProposedEvent> many = new ArrayList<>();
      for (int i = 0; i < 5000; i++) {
        many.add(event(i % 50 == 0 ? "Other" : "Common", "common"));
      }
      written(view, Append.to("long", ExpectedRevision.ANY, many));
      String rowsRead =
          "SELECT sum(pg_stat_get_xact_tuples_returned(oid)) FROM pg_class WHERE "
              + "relnamespace = 'plans'::regnamespace";
      long before = number(connection, rowsRead);
      lookUp(view);
      assertThat(number(connection, rowsRead) - before).isBetween(1L, 1000L);
      Read both = Read.matching(query(List.of("Common", "Other", "X", "Y", "Z")));
      assertThat(ids(readAll(view, both))).isEqualTo(many.stream().map(ProposedEvent::id).toList());
    }
  }

  private static void lookUp(EventLog log) {
    List<Read> reads = new ArrayList<>(List.of(Read.stream("long"), EVERYTHING));
    for (EventQuery query :
        List.of(
            tagged("common", "rare"), query(List.of("Rare")), query(List.of("Rare"), "common"))) {
      Append append = unless(query, -1, any("long", event("Checked")));
      written(log, append);
      written(log, append);
      reads.add(Read.matching(query));
    }
    for (int count = 1; count <= 2; count++) {
      written(log, Append.to(Samples.fresh("new"), ExpectedRevision.NO_STREAM, events(count)));
    }
    for (Read read : reads) {
      log.read(read.atMost(2));
      log.read(read.backwards().atMost(2));
    }
  }

  @Test
  void stopsAfterTheDatabaseLosesEvents() throws Exception {
    PostgresEventLog writer = in("restored").open();
    PostgresEventLog reader = in("restored").open();
    written(writer, one("a"));
    reader.read(EVERYTHING);
    server.execute("TRUNCATE restored.events");
    rejects(Kind.INVALID, "lost events", () -> reader.read(EVERYTHING));
    rejects(Kind.INVALID, "lost events", () -> writer.append(one("a")));
  }

  @Test
  void aPageEndsAtItsSizeLimit() {
    PostgresEventLog log = in("large").open();
    var large =
        new ProposedEvent(
            UUID.randomUUID(), "A", ContentType.BINARY, new byte[4 << 20], new byte[0], List.of());
    written(log, all(any("a", event("A"), large, event("A"))));
    for (Read read : List.of(Read.stream("a"), Read.stream("a").backwards(), EVERYTHING)) {
      Page page = log.read(read);
      assertThat(page.events()).hasSize(2);
      assertThat(page.end()).isFalse();
      assertThat(log.read(read.from(page.next())).events()).hasSize(1);
    }
  }

  @Test
  void instancesCanCreateTheSchemaConcurrently() throws Exception {
    List<Future<AppendResult>> opened = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      opened.add(async(() -> in("order").open().append(one("a"))));
    }
    for (Future<AppendResult> result : opened) {
      assertThat(result.get()).isInstanceOf(AppendResult.Written.class);
    }
  }

  @Test
  void aRestrictedRoleUsesThePrintedSchema() throws Exception {
    rejects(Kind.INVALID, "schemaSql", () -> in("printed").createSchema(false).open());
    server.execute("CREATE ROLE application");
    try (HikariDataSource restricted = pool(1)) {
      restricted.setConnectionInitSql("SET ROLE application");
      var builder = PostgresEventLog.builder(restricted).schema("printed");
      rejects(Kind.DENIED, "schemaSql", builder::open);
      server.execute(PostgresEventLog.schemaSql("printed"));
      rejects(Kind.DENIED, "grant USAGE", builder::open);
      server.execute(
          "GRANT USAGE ON SCHEMA printed TO application; GRANT SELECT, INSERT, UPDATE, "
              + "DELETE ON ALL TABLES IN SCHEMA printed TO application");
      PostgresEventLog log = builder.open();
      written(log, one("a"));
      server.execute("UPDATE printed.event_log SET read_only = true");
      rejects(Kind.DENIED, "read-only", () -> log.append(first("b")));
      server.execute("UPDATE printed.event_log SET read_only = false, format = 2");
      rejects(Kind.INVALID, "format 2", builder::open);
      rejects(Kind.INVALID, "format", () -> log.append(first("b")));
    }
  }

  @Test
  void rejectsUnsupportedRequestsAndSettings() {
    Map.of(
            "1 to 1024 bytes", document("a", "{}", "{\"$subject\":7}"),
            "$maxAge", document("$$a", "{\"$maxAge\":1}", ""),
            "$acl", document("$$a", "{\"$acl\":{}}", ""),
            "JSON object", document("$$a", "[", ""),
            "at least 1", Append.limit("a", 0),
            "system streams", one("$settings"),
            "NUL", one("a\0"),
            "surrogate", one("a" + (char) 0xd800),
            "2001 bytes", one("a".repeat(2001)))
        .forEach((message, append) -> rejects(Kind.INVALID, message, () -> shared.append(append)));
    rejects(Kind.INVALID, "$ce-order", () -> shared.read(Read.stream("$ce-order")));
    assertThatThrownBy(() -> in("a\"b")).hasMessageContaining("schema name");
    assertThatThrownBy(() -> in("a").lockTimeout(Duration.ZERO))
        .hasMessageContaining("lockTimeout");
  }

  private static Append document(String stream, String data, String metadata) {
    return all(
        any(
            stream,
            new ProposedEvent(
                UUID.randomUUID(),
                "$metadata",
                ContentType.JSON,
                data.getBytes(StandardCharsets.UTF_8),
                metadata.getBytes(StandardCharsets.UTF_8),
                List.of())));
  }

  /** Queues the appends behind a blocked one, so that they form one batch in this order. */
  private List<Future<AppendResult>> batch(EventLog log, String schema, List<Append> appends)
      throws Exception {
    List<Future<AppendResult>> results = new ArrayList<>();
    try (Connection holder = transaction()) {
      number(holder, "SELECT format FROM " + schema + ".event_log FOR UPDATE");
      var blocked = async(() -> log.append(all(any("guard"))));
      awaitLockWait();
      for (Append append : appends) {
        var task = new FutureTask<>(() -> log.append(append));
        startUntilParked(task);
        results.add(task);
      }
      holder.commit();
      blocked.get();
    }
    return results;
  }

  private static Thread startUntilParked(Runnable call) {
    Thread thread = Thread.ofPlatform().daemon().start(call);
    Await.that("the call waits")
        .pollInterval(Duration.ofMillis(1))
        .until(() -> thread.getState() == Thread.State.TIMED_WAITING);
    return thread;
  }

  private void awaitLockWait() {
    Await.until("an append waits for the lock", () -> sessions("wait_event_type = 'Lock'") > 0);
  }

  private long sessions(String condition) throws SQLException {
    return number("SELECT count(*) FROM pg_stat_activity WHERE " + condition);
  }

  private long number(String query) throws SQLException {
    try (Connection connection = pool.getConnection()) {
      return number(connection, query);
    }
  }

  private static long number(Connection connection, String query) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(query)) {
      row.next();
      return row.getLong(1);
    }
  }

  private static <T> Future<T> async(Callable<T> call) {
    var task = new FutureTask<>(call);
    Thread.ofPlatform().daemon().start(task);
    return task;
  }

  private static void rejects(Kind kind, String message, ThrowingCallable call) {
    assertThatThrownBy(call)
        .hasMessageContaining(message)
        .isInstanceOfSatisfying(EventLogException.class, e -> assertThat(e.kind()).isEqualTo(kind));
  }

  /** Returns an append that takes the fast path for a single event. */
  private static Append first(String stream) {
    return Append.to(stream, ExpectedRevision.NO_STREAM, events(1));
  }

  private static Append one(String stream) {
    return Append.to(stream, ExpectedRevision.ANY, events(1));
  }

  private static EventQuery query(List<String> types, String... tags) {
    return new EventQuery(List.of(new EventQuery.Item(types, List.of(tags))));
  }

  private PostgresEventLog.Builder in(String schema) {
    return PostgresEventLog.builder(pool).schema(schema).lockTimeout(Await.TIMEOUT);
  }

  private Connection transaction() throws SQLException {
    Connection connection = pool.getConnection();
    connection.setAutoCommit(false);
    return connection;
  }

  private HikariDataSource pool(int size) {
    var created = new HikariDataSource();
    created.setJdbcUrl(server.url());
    created.setMaximumPoolSize(size);
    return created;
  }
}
