package dev.trimaran.benchmarks.events;

import com.zaxxer.hikari.HikariDataSource;
import dev.trimaran.benchmarks.load.LoadGenerator;
import dev.trimaran.benchmarks.load.LoadResult;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendCondition;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.StreamAppend;
import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The toolkit's event log in PostgreSQL. As in a Spring Boot application, all clients share one log
 * and a HikariCP pool with the default settings.
 */
final class PostgresLogSystem implements EventSystem {

  private static final String TYPE = "benchmark";

  /**
   * Writes the same streams as for the other systems, and tags each event with its stream's name.
   * Millions of events load several times faster if the indexes are built afterward.
   */
  private static final String FILL =
      """
      do $$
      declare
        tables oid[] := array['trimaran.events'::regclass, 'trimaran.event_tags'::regclass];
        drops text;
        creates text;
      begin
        set local maintenance_work_mem = '512MB';
        select
          string_agg(coalesce('alter table ' || conrelid::regclass || ' drop constraint ' || conname,
            'drop index ' || indexrelid::regclass), ';'),
          string_agg(coalesce('alter table ' || conrelid::regclass || ' add ' || pg_get_constraintdef(c.oid),
            pg_get_indexdef(indexrelid)), ';')
        into drops, creates
        from pg_index left join pg_constraint c on conindid = indexrelid where indrelid = any (tables);
        execute drops;
        insert into trimaran.events
          (position, revision, created, id, is_json, stream, type, tags, data, metadata)
        select %1$d + n, mod(n, %3$d), date_trunc('second', now()), md5(n::text)::uuid, false,
          'filled-' || n / %3$d, '%4$s', array['filled-' || n / %3$d], decode('%5$s', 'hex'), ''
        from (select generate_series(0::bigint, %2$d - 1) n) numbers;
        insert into trimaran.event_tags (tag, position) select stream, position from trimaran.events;
        execute creates;
      end $$
      """;

  private final PostgresServers servers;
  private final EventData data;
  private final byte[] payload;
  private final HikariDataSource pool = new HikariDataSource();
  private final SplittableRandom seeds = new SplittableRandom(48);
  private int runs;

  PostgresLogSystem(PostgresServers servers, EventData data) {
    this.servers = servers;
    this.data = data;
    this.payload = new byte[data.dataBytes()];
    seeds.nextBytes(payload);
  }

  @Override
  public void start() throws IOException, InterruptedException {
    servers.start(PostgresEventLog.schemaSql(PostgresEventLog.DEFAULT_SCHEMA), 0);
    pool.setJdbcUrl(servers.url());
  }

  @Override
  public boolean supports(EventRow row) {
    return true;
  }

  @Override
  public void fill() throws IOException {
    int events = data.filledStreams() * EventData.STREAM_EVENTS;
    String hex = HexFormat.of().formatHex(payload);
    servers.execute(
        String.format(
            Locale.ROOT,
            FILL,
            PostgresEventLog.FIRST_POSITION,
            events,
            EventData.STREAM_EVENTS,
            TYPE,
            hex));
    servers.finishLoading();
  }

  @Override
  public LoadResult run(EventRow row, Duration ramp, Duration window, LoadGenerator.Probe probe)
      throws InterruptedException {
    runs++;
    try (EventLog log = PostgresEventLog.open(pool)) {
      List<ClosedLoop.Call> calls = new ArrayList<>();
      for (int i = 0; i < row.clients(); i++) {
        var client = new Client(log, RequestFields.stream("run" + runs, i), row.events());
        calls.add(
            switch (row.kind()) {
              case APPEND -> () -> client.append(null);
              case CONDITION -> () -> client.append(client.condition());
              case READ -> client::readStream;
              case CATCH_UP -> client::readLog;
            });
      }
      return new ClosedLoop().run(calls, ramp, window, probe);
    }
  }

  @Override
  public void close() {
    pool.close();
    servers.stop();
  }

  private final class Client {

    private final EventLog log;
    private final String stream;
    private final int eventsPerCall;
    private final SplittableRandom random = seeds.split();
    private ExpectedRevision expected = ExpectedRevision.NO_STREAM;

    Client(EventLog log, String stream, int eventsPerCall) {
      this.log = log;
      this.stream = stream;
      this.eventsPerCall = eventsPerCall;
    }

    boolean append(@Nullable AppendCondition condition) {
      List<ProposedEvent> events = new ArrayList<>();
      for (int i = 0; i < eventsPerCall; i++) {
        var id = new UUID(random.nextLong(), random.nextLong());
        events.add(
            new ProposedEvent(id, TYPE, ContentType.BINARY, payload, new byte[0], List.of()));
      }
      var append = new Append(List.of(new StreamAppend(stream, expected, events)), condition);
      if (log.append(append) instanceof AppendResult.Written written) {
        expected = ExpectedRevision.exactly(written.revisions().getFirst());
        return !written.repeated();
      }
      return false;
    }

    /**
     * Returns the condition that a random tag has no new events. Without an index, checking the
     * condition would scan half of the log on average.
     */
    AppendCondition condition() {
      long number = random.nextInt(data.filledStreams());
      var item =
          new EventQuery.Item(List.of(TYPE), List.of(RequestFields.stream("filled", number)));
      long last = PostgresEventLog.FIRST_POSITION + (number + 1) * EventData.STREAM_EVENTS - 1;
      return new AppendCondition(new EventQuery(List.of(item)), last);
    }

    boolean readStream() {
      return read(
          Read.stream(RequestFields.stream("filled", random.nextInt(data.filledStreams()))));
    }

    boolean readLog() {
      return read(Read.matching(EventQuery.ALL));
    }

    private boolean read(Read read) {
      long next = 0;
      for (int remaining = eventsPerCall; remaining > 0; ) {
        Page page = log.read(read.from(next).atMost(Math.min(remaining, Read.MAX_EVENTS)));
        remaining -= page.events().size();
        if (page.end()) {
          return remaining == 0;
        }
        next = page.next();
      }
      return true;
    }
  }
}
