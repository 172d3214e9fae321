package dev.trimaran.events.testkit.contract;

import static dev.trimaran.events.testkit.contract.Samples.events;
import static dev.trimaran.events.testkit.contract.Samples.written;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.testsupport.Await;
import dev.trimaran.testsupport.PostgresServer;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Concurrent reads share statements, and return what each of them would return alone. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class PostgresSharedReadsIT {

  private static final Read A = Read.stream("a");
  private static final Read B = Read.stream("b");

  private final HikariDataSource pool = new HikariDataSource();
  private final AtomicInteger statements = new AtomicInteger();
  private final AtomicInteger rows = new AtomicInteger();

  /** Each step runs once, before the log gets a connection or after a statement has returned. */
  private final Queue<Callable<?>> beforeBorrow = new ConcurrentLinkedQueue<>();

  private final Queue<Callable<?>> afterStatement = new ConcurrentLinkedQueue<>();

  private PostgresServer server;
  private PostgresEventLog log;
  private PostgresEventLog writer;

  @BeforeAll
  void start(@TempDir Path directory) throws Exception {
    server = PostgresServer.start(directory, FreePorts.pick(), "fsync=off");
    pool.setJdbcUrl(server.url());
    pool.setMaximumPoolSize(4);
  }

  @AfterAll
  void stop() throws Exception {
    pool.close();
    server.close();
  }

  @BeforeEach
  void createLog() throws SQLException {
    beforeBorrow.clear();
    afterStatement.clear();
    server.execute("DROP SCHEMA IF EXISTS trimaran CASCADE");
    writer = PostgresEventLog.open(pool);
    log = open(Duration.ofDays(1));
    append("a", events(3));
    append("b", events(2));
  }

  @Test
  void concurrentReadsShareOneStatement() throws Exception {
    append("truncated", events(5));
    writer.truncate("truncated", 3);
    append("deleted", events(1));
    writer.delete("deleted", ExpectedRevision.ANY);
    append("{\"NULL\",\\é}", events(1));
    List<Read> reads = new ArrayList<>(List.of(A.from(1), A.from(9), A.atMost(2), B.from(1)));
    for (String name :
        List.of("a", "none", "truncated", "deleted", "$$deleted", "{\"NULL\",\\é}")) {
      Read read = Read.stream(name);
      reads.addAll(List.of(read, read.backwards(), read.backwards().atMost(1)));
    }
    assertSameAsAlone(reads);
    assertThat(statements).hasValue(1);
  }

  @Test
  void aStatementHasAtMost32Reads() throws Exception {
    assertSameAsAlone(Collections.nCopies(33, A));
    assertThat(statements).hasValue(2);
  }

  @Test
  void aSingleReadOfALongStreamTakesOneStatement() throws Exception {
    append("a", events(300));
    assertSameAsAlone(List.of(A));
    assertThat(statements).hasValue(1);
  }

  @Test
  void aLongStreamContinuesAloneAndTransfersNoEventTwice() throws Exception {
    append("a", events(297));
    assertSameAsAlone(List.of(B, A, A.backwards(), A.atMost(200)));
    assertThat(statements).hasValue(1 + 3);
    assertThat(rows).hasValue(2 + 300 + 300 + 200 + 4 + 3);
  }

  @Test
  void largeEventsAreReadAlone() throws Exception {
    append("a", List.of(sized(70_000), sized(1)));
    append("b", List.of(sized(40_000), sized(40_000), sized(1)));
    assertSameAsAlone(List.of(A.atMost(3), A.from(4), A.atMost(4), A.from(3), B));
    assertThat(statements).hasValue(1 + 3);
  }

  @Test
  void aLongReadDelaysNoOtherReadAndDescribesOneMoment() throws Exception {
    append("a", events(297));
    Page before = writer.read(A);
    var resume = new CountDownLatch(1);
    afterStatement.add(() -> append("a", events(1)));
    afterStatement.add(() -> await(resume));
    List<Future<Page>> pages = together(List.of(A, B));
    assertSamePage(get(pages.get(1)), writer.read(B));
    resume.countDown();
    assertSamePage(get(pages.get(0)), before);
  }

  @Test
  void aTruncationDuringALongReadLeavesNoGapInThePage() throws Exception {
    append("a", events(297));
    afterStatement.add(() -> {
      writer.truncate("a", 200);
      return true;
    });
    assertSamePage(get(together(List.of(A, B)).getFirst()), writer.read(A));
    assertThat(statements).hasValue(3);
  }

  @Test
  void aLaterReadDoesNotWaitForAStatementAndSeesLaterAppends() throws Exception {
    var resume = new CountDownLatch(1);
    afterStatement.add(() -> await(resume));
    List<Future<Page>> earlier = together(List.of(A, A));
    Await.until("the statement has returned", afterStatement::isEmpty);
    append("a", events(1));
    assertThat(log.read(A).events()).hasSize(4);
    resume.countDown();
    assertThat(get(earlier.get(1)).events()).hasSize(3);
  }

  @Test
  void aBadReadFailsAlone() throws Exception {
    server.execute(
        """
        ALTER FUNCTION trimaran.read_stream RENAME TO original;
        CREATE FUNCTION trimaran.read_stream(name text, start bigint, f boolean, n integer, size bigint)
        RETURNS SETOF trimaran.events LANGUAGE plpgsql STABLE AS $$ BEGIN
          IF name = 'bad' THEN RAISE 'damaged block'; END IF;
          RETURN QUERY SELECT * FROM trimaran.original(name, start, f, n, size);
        END $$
        """);
    List<Future<Page>> pages = together(List.of(A, Read.stream("bad"), B));
    assertSamePage(get(pages.get(0)), writer.read(A));
    assertThatThrownBy(() -> get(pages.get(1))).hasMessageContaining("damaged block");
    assertSamePage(get(pages.get(2)), writer.read(B));
    assertThat(statements).hasValue(1 + 3);
  }

  @Test
  void aLeaderWithoutAConnectionFailsAlone() throws Exception {
    var resume = new CountDownLatch(1);
    beforeBorrow.add(() -> {
      await(resume);
      throw new SQLException("no connection");
    });
    var leader = new FutureTask<>(() -> log.read(A));
    var follower = new FutureTask<>(() -> log.read(B));
    startUntilWaiting(leader);
    startUntilWaiting(follower);
    resume.countDown();
    assertThatThrownBy(() -> get(leader)).hasMessageContaining("no connection");
    assertSamePage(get(follower), writer.read(B));
  }

  @Test
  void aReadStopsWaitingForALateLeader() throws Exception {
    log = open(Duration.ofSeconds(5));
    var resume = new CountDownLatch(1);
    beforeBorrow.add(() -> await(resume));
    var leader = new FutureTask<>(() -> log.read(A));
    startUntilWaiting(leader);
    assertSamePage(log.read(B), writer.read(B));
    resume.countDown();
    assertSamePage(get(leader), writer.read(A));
  }

  @Test
  void anInterruptEndsTheWaitAndStaysSet() throws Exception {
    var resume = new CountDownLatch(1);
    beforeBorrow.add(() -> await(resume));
    // A pool fails like this if an interrupted thread would have to wait.
    beforeBorrow.add(() -> {
      throw new SQLException("interrupted: " + Thread.currentThread().isInterrupted());
    });
    var leader = new FutureTask<>(() -> log.read(A));
    var follower = new FutureTask<>(() -> log.read(B));
    startUntilWaiting(leader);
    startUntilWaiting(follower).interrupt();
    assertThatThrownBy(() -> get(follower)).hasMessageContaining("interrupted: true");
    resume.countDown();
    assertSamePage(get(leader), writer.read(A));
  }

  @Test
  void sharedReadsAdvanceAndCheckTheHighWaterMark() throws Exception {
    assertSameAsAlone(List.of(A, B));
    assertThat(statements).hasValue(1);
    server.execute("DELETE FROM trimaran.events WHERE stream = 'b'");
    for (Future<Page> page : together(List.of(A, A))) {
      assertThatThrownBy(() -> get(page)).hasMessageContaining("lost events");
    }
  }

  @Test
  void eachThreadUsesItsOwnConnectionUnderRowSecurity() throws Exception {
    server.execute("ALTER TABLE trimaran.events ENABLE ROW LEVEL SECURITY");
    assertSameAsAlone(List.of(A, B, A));
    assertThat(statements).hasValue(1 + 3);
    assertThat(rows).hasValue(3 + 2 + 3 + 3);
    assertSameAsAlone(List.of(A, B, A));
    assertThat(statements).hasValue(3);
  }

  private void assertSameAsAlone(List<Read> reads) throws Exception {
    List<Future<Page>> pages = together(reads);
    for (int i = 0; i < reads.size(); i++) {
      assertSamePage(get(pages.get(i)), writer.read(reads.get(i)));
    }
  }

  private static void assertSamePage(Page actual, Page expected) {
    assertThat(describe(actual)).isEqualTo(describe(expected));
  }

  /** Events compare their byte arrays by identity, so this lists their content. */
  private static List<Object> describe(Page page) {
    List<Object> parts = new ArrayList<>(List.of(page.next(), page.end(), page.last()));
    for (RecordedEvent recorded : page.events()) {
      ProposedEvent event = recorded.event();
      parts.add(List.of(recorded.position(), recorded.stream(), recorded.revision()));
      parts.add(
          List.of(recorded.created(), event.id(), event.type(), event.contentType(), event.tags()));
      parts.add(List.of(ByteBuffer.wrap(event.data()), ByteBuffer.wrap(event.metadata())));
    }
    return parts;
  }

  /** Starts the other reads while the first read waits for its connection. */
  private List<Future<Page>> together(List<Read> reads) {
    statements.set(0);
    rows.set(0);
    var resume = new CountDownLatch(1);
    beforeBorrow.add(() -> await(resume));
    List<Future<Page>> pages = new ArrayList<>();
    for (Read read : reads) {
      var task = new FutureTask<>(() -> log.read(read));
      startUntilWaiting(task);
      pages.add(task);
    }
    resume.countDown();
    return pages;
  }

  private static Thread startUntilWaiting(FutureTask<Page> task) {
    Thread thread = Thread.ofPlatform().daemon().start(task);
    Await.that("the read waits or has ended")
        .pollInterval(Duration.ofMillis(1))
        .until(() -> task.isDone() || thread.getState() == Thread.State.TIMED_WAITING);
    return thread;
  }

  private static boolean await(CountDownLatch latch) throws InterruptedException {
    return latch.await(1, TimeUnit.DAYS);
  }

  private static Page get(Future<Page> page) throws Exception {
    return page.get(Await.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
  }

  private long append(String stream, List<ProposedEvent> events) {
    return written(writer, Append.to(stream, ExpectedRevision.ANY, events)).position();
  }

  private static ProposedEvent sized(int bytes) {
    return new ProposedEvent(
        UUID.randomUUID(),
        "A",
        ContentType.BINARY,
        new byte[bytes],
        "{}".getBytes(UTF_8),
        List.of("tag"));
  }

  private PostgresEventLog open(Duration timeout) {
    return PostgresEventLog.builder(observed(pool, DataSource.class)).timeout(timeout).open();
  }

  /** Wraps a JDBC object, so that it counts prepared statements and rows, and runs the steps. */
  private <T> T observed(Object target, Class<T> type) {
    List<Class<?>> wrapped = List.of(Connection.class, PreparedStatement.class, ResultSet.class);
    return type.cast(
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {type},
            (self, method, arguments) -> {
              String name = method.getName();
              if (name.equals("getConnection")) {
                runNext(beforeBorrow);
              } else if (name.equals("executeQuery")) {
                statements.incrementAndGet();
              }
              Object result;
              try {
                result = method.invoke(target, arguments);
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
              if (name.equals("executeQuery")) {
                runNext(afterStatement);
              } else if (name.equals("next") && result.equals(true)) {
                rows.incrementAndGet();
              }
              Class<?> returned = method.getReturnType();
              return wrapped.contains(returned) ? observed(result, returned) : result;
            }));
  }

  private static void runNext(Queue<Callable<?>> steps) throws Exception {
    Callable<?> step = steps.poll();
    if (step != null) {
      step.call();
    }
  }
}
