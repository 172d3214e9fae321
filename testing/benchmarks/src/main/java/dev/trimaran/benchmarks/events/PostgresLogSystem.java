package dev.trimaran.benchmarks.events;

import com.zaxxer.hikari.HikariDataSource;
import dev.trimaran.benchmarks.load.LoadGenerator;
import dev.trimaran.benchmarks.load.LoadResult;
import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;

/**
 * The toolkit's event log in PostgreSQL. As in a Spring Boot application, all clients share one log
 * and a HikariCP pool with the default settings.
 */
final class PostgresLogSystem implements EventSystem {

  static final String TYPE = "benchmark";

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
  private final Toolkit toolkit;
  private int runs;

  PostgresLogSystem(PostgresServers servers, EventData data, Toolkit toolkit) {
    this.toolkit = toolkit;
    this.servers = servers;
    this.data = data;
    this.payload = new byte[data.dataBytes()];
    new SplittableRandom(48).nextBytes(payload);
  }

  @Override
  public void start() throws IOException, InterruptedException {
    servers.start(toolkit.schemaSql(), 0);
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
    toolkit.open(pool);
    try {
      List<ClosedLoop.Call> calls = new ArrayList<>();
      for (int i = 0; i < row.clients(); i++) {
        Toolkit.Client client =
            toolkit.client(
                RequestFields.stream("run" + runs, i), row.events(), data.filledStreams(), payload);
        calls.add(
            switch (row.kind()) {
              case APPEND -> client::append;
              case CONDITION -> client::appendWithCondition;
              case READ -> client::readStream;
              case CATCH_UP -> client::readLog;
            });
      }
      return new ClosedLoop().run(calls, ramp, window, probe);
    } finally {
      toolkit.close();
    }
  }

  @Override
  public void close() {
    pool.close();
    servers.stop();
  }
}
