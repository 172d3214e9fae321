package dev.trimaran.events.toolkit.faults;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.zaxxer.hikari.HikariDataSource;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.faults.Journal.Kind;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import dev.trimaran.events.toolkit.process.HandlerCall;
import dev.trimaran.events.toolkit.process.HandlerWorker;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.subscription.Backoff;
import dev.trimaran.events.toolkit.subscription.Subscription;
import dev.trimaran.testsupport.Await;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/** One instance of the application. It executes commands until its standard input is closed. */
final class Application {

  static final JsonEvents EVENTS = JsonEvents.of(Posted.class);
  static final String HANDLER = "mail";

  private static final int WRITERS = 4;
  private static final Backoff QUICK =
      new Backoff(Duration.ofMillis(5), Duration.ofMillis(50), Backoff.FOREVER.attempts());

  enum Command {
    START_WRITERS,
    STOP_WRITERS,
    /** Starts the handler with a lease that does not expire, however slow the machine is. */
    START_HANDLER,
    /** Starts the handler with a lease that soon expires after a fault. */
    START_HANDLER_WITH_SHORT_LEASE,
    CLOSE_HANDLER,
    /** Appends in a transaction, and leaves the transaction open. */
    HOLD_LOCK
  }

  private final int instance;
  private final SplittableRandom random;
  private final Journal journal;
  private final HikariDataSource pool = new HikariDataSource();
  private final PostgresEventLog log;
  private final Semaphore writing = new Semaphore(0, true);
  private @Nullable HandlerWorker handler;

  private Application(int instance, long seed, String url, Journal journal) {
    this.instance = instance;
    this.random = new SplittableRandom(seed);
    this.journal = journal;
    pool.setJdbcUrl(url);
    pool.setMinimumIdle(0);
    // Connections that hold the lock are never returned.
    pool.setMaximumPoolSize(30);
    log =
        PostgresEventLog.builder(pool)
            .timeout(Duration.ofSeconds(1))
            .lockTimeout(Await.TIMEOUT)
            .open();
  }

  /** The arguments are the instance's number, its seed, the JDBC URL and the journal's path. */
  public static void main(String[] args) throws IOException, SQLException {
    Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> {
      failure.printStackTrace();
      Runtime.getRuntime().halt(1);
    });
    var journal = new Journal(Path.of(args[3]));
    new Application(Integer.parseInt(args[0]), Long.parseLong(args[1]), args[2], journal).run();
    Runtime.getRuntime().halt(0);
  }

  private void run() throws IOException, SQLException {
    Thread.ofPlatform().start(this::subscribe);
    for (int i = 0; i < WRITERS; i++) {
      Writer writer = newWriter();
      Thread.ofPlatform().start(() -> write(writer));
    }
    var commands = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String line = commands.readLine(); line != null; line = commands.readLine()) {
      switch (Command.valueOf(line)) {
        case START_WRITERS -> writing.release(WRITERS);
        case STOP_WRITERS -> writing.acquireUninterruptibly(WRITERS);
        case START_HANDLER -> startHandler(Await.TIMEOUT.multipliedBy(2));
        case START_HANDLER_WITH_SHORT_LEASE -> startHandler(Duration.ofSeconds(1));
        case CLOSE_HANDLER -> Objects.requireNonNull(handler).close();
        case HOLD_LOCK -> newWriter().holdLock();
      }
      journal.add(instance, Kind.DONE, -1, line);
    }
  }

  private Writer newWriter() {
    return new Writer(instance, log, pool, journal, random.split());
  }

  private void write(Writer writer) {
    while (true) {
      writing.acquireUninterruptibly();
      writer.write();
      writing.release();
      Await.pause(Duration.ofMillis(writer.random().nextInt(20)));
    }
  }

  private void subscribe() {
    var item = new EventQuery.Item(EVENTS.typesOf(Posted.class), List.of());
    var subscription = new Subscription(log, new EventQuery(List.of(item)), 0);
    try {
      while (true) {
        for (RecordedEvent event : subscription.next(Await.TIMEOUT).events()) {
          var posted = (Posted) EVENTS.read(event).getFirst();
          journal.add(instance, Kind.RECEIVED, event.position(), posted.append());
        }
      }
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  private void startHandler(Duration lease) {
    handler =
        EventStore.over(log, EVENTS)
            .handler(HANDLER)
            .on(Posted.class, this::handle)
            .lease(lease)
            .retrying(QUICK)
            .start();
  }

  /** Some calls fail, so that faults also occur while streams are set aside. */
  private void handle(Posted event, HandlerCall call) throws IOException {
    long position = call.recorded().position();
    if (event.append().hashCode() % 64 == 0 && call.attempt() <= 2) {
      journal.add(instance, Kind.HANDLER_FAILED, position, event.append());
      throw new IOException("injected failure");
    }
    journal.add(instance, Kind.HANDLED, position, call.idempotencyKey().toString());
  }
}
