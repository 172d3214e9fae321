package dev.trimaran.events.toolkit.postgres;

import dev.trimaran.events.toolkit.log.Direction;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.log.Selection;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Sends concurrent reads of streams as one statement, without a timer or a thread of its own. The
 * first read of a batch is its leader, and other reads join until the leader has a connection.
 *
 * <ol>
 *   <li>A batch is closed before its statement starts, so each read sees every append that
 *       completed before the read began.
 *   <li>A batch does not wait for earlier batches, so a slow statement delays no later read.
 *   <li>The statement returns a bounded part of each stream. A thread that needs more continues
 *       alone.
 *   <li>A read is safe to repeat. If the statement fails or is late, each thread therefore reads
 *       alone, and gets its own result or error.
 *   <li>Nothing is shared under row-level security, because the policies may depend on a role or
 *       setting that the data source chooses for each thread.
 * </ol>
 */
final class SharedReads {

  private static final int MAX_BATCH_READS = 32;
  private static final int MAX_STREAM_EVENTS = 128;
  private static final int MAX_STREAM_BYTES = 64 << 10;

  /** A read waits for its batch for the log's timeout divided by this number. */
  private static final int TIMEOUT_DIVISOR = 100;

  private static final String ROW_SECURITY =
      "EXISTS (SELECT FROM pg_class WHERE relrowsecurity"
          + " AND oid IN ('%1$s.events'::regclass, '%1$s.stream_limits'::regclass))";

  /**
   * Returns the columns that {@link Pages} reads, and each event's size, which is null in a header.
   * {@code read_stream} includes the event that reaches the byte limit, so a large event's content
   * is omitted here. The subqueries hide the arrays' lengths, so that PostgreSQL reuses one plan.
   */
  private static final String READ_STREAMS =
      """
      SELECT e.position, revision, created, id, is_json, stream, type, nullif(tags, '{}'),
        CASE WHEN size <= %2$s THEN data END, CASE WHEN size <= %2$s THEN metadata END, size
      FROM unnest((SELECT ?::text[]), (SELECT ?::bigint[]), (SELECT ?::boolean[]),
          (SELECT ?::integer[])) r (name, start, forwards, n),
        %1$s.read_stream(name, start, forwards, n, %2$s) e,
        LATERAL (SELECT length(data) + length(metadata) AS size) s
      WHERE NOT %3$s
      """;

  private static final int SIZE_COLUMN = 11;

  private final Connections connections;
  private final Schema schema;
  private final HighWaterMark mark;
  private final String rowSecurity;
  private final String readStreams;
  private final long maxWaitNanos;

  /** The number of reads of streams that are in progress. */
  private final AtomicInteger active = new AtomicInteger();

  /** The batch that new reads join. This object's monitor guards it and its requests. */
  private @Nullable Batch open;

  private volatile boolean hasRowSecurity;

  private record Batch(Request leader, List<Request> requests, CountDownLatch done) {}

  private static final class Request {
    final String stream;
    final Read read;
    volatile @Nullable Prefix prefix;

    Request(String stream, Read read) {
      this.stream = stream;
      this.read = read;
    }
  }

  /** The part of a page that the shared statement returned. */
  private record Prefix(Pages.Header header, List<RecordedEvent> events) {}

  SharedReads(Connections connections, Schema schema, HighWaterMark mark, Duration timeout) {
    this.connections = connections;
    this.schema = schema;
    this.mark = mark;
    rowSecurity = ROW_SECURITY.formatted(schema.quoted());
    readStreams = READ_STREAMS.formatted(schema.quoted(), MAX_STREAM_BYTES, rowSecurity);
    maxWaitNanos = timeout.toNanos() / TIMEOUT_DIVISOR;
  }

  /** Makes one attempt to read. */
  Page read(Read read) throws SQLException {
    if (hasRowSecurity || !(read.selection() instanceof Selection.Stream(String stream))) {
      return readAlone(read);
    }
    var request = new Request(stream, read);
    active.incrementAndGet();
    try {
      Batch batch = join(request);
      return batch.leader.equals(request) ? lead(batch) : follow(batch, request);
    } finally {
      active.decrementAndGet();
    }
  }

  private Page readAlone(Read read) throws SQLException {
    return connections.use(connection -> Pages.read(connection, schema, read, mark));
  }

  private synchronized Batch join(Request request) {
    if (open == null || open.requests.size() == MAX_BATCH_READS) {
      open = new Batch(request, new ArrayList<>(), new CountDownLatch(1));
    }
    open.requests.add(request);
    return open;
  }

  private Page follow(Batch batch, Request request) throws SQLException {
    try {
      var _ = batch.done.await(maxWaitNanos, TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return complete(request.read, request.prefix);
  }

  @SuppressWarnings("ThreadPriorityCheck") // The yield affects only the size of the batch.
  private Page lead(Batch batch) throws SQLException {
    Optional<Page> unshared;
    try {
      // A group commit wakes many threads at once. Those that wait for a processor can join now.
      if (active.get() > 1) {
        Thread.yield();
      }
      unshared =
          connections.use(connection -> {
            close(batch);
            if (batch.requests.size() == 1) {
              return Optional.of(Pages.read(connection, schema, batch.leader.read, mark));
            }
            trySend(connection, batch.requests);
            return Optional.empty();
          });
    } finally {
      close(batch);
      batch.done.countDown();
    }
    return unshared.isPresent() ? unshared.get() : complete(batch.leader.read, batch.leader.prefix);
  }

  private synchronized void close(Batch batch) {
    if (open != null && open.leader.equals(batch.leader)) {
      open = null;
    }
  }

  /** Throws only if the connection is lost. Another error may belong to any read of the batch. */
  private void trySend(Connection connection, List<Request> requests) throws SQLException {
    try {
      send(connection, requests);
    } catch (SQLException | RuntimeException e) {
      if (connection.isClosed()) {
        throw e;
      }
    }
  }

  private void send(Connection connection, List<Request> requests) throws SQLException {
    try (PreparedStatement statement =
        connection.prepareStatement(readStreams + " AND " + mark.readGuard())) {
      bind(statement, requests);
      try (ResultSet rows = statement.executeQuery()) {
        if (!rows.next()) {
          String query = "SELECT " + rowSecurity + "::text";
          hasRowSecurity = Connections.value(connection, query).equals("true");
          return;
        }
        for (Request request : requests) {
          request.prefix = prefix(rows);
        }
      }
    }
  }

  private void bind(PreparedStatement statement, List<Request> requests) throws SQLException {
    int count = requests.size();
    String[] streams = new String[count];
    long[] starts = new long[count];
    boolean[] forwards = new boolean[count];
    int[] limits = new int[count];
    for (int i = 0; i < count; i++) {
      Read read = requests.get(i).read;
      streams[i] = requests.get(i).stream;
      starts[i] = read.from();
      forwards[i] = read.direction() == Direction.FORWARDS;
      limits[i] = Math.min(read.maxEvents(), MAX_STREAM_EVENTS);
    }
    statement.setObject(1, streams);
    statement.setObject(2, starts);
    statement.setObject(3, forwards);
    statement.setObject(4, limits);
    mark.bind(statement, 5);
  }

  /** Reads from one header up to the next. Returns null if the first event is too large. */
  private static @Nullable Prefix prefix(ResultSet rows) throws SQLException {
    var header = new Pages.Header(rows);
    List<RecordedEvent> events = new ArrayList<>();
    boolean hasOmitted = false;
    while (rows.next() && rows.getObject(SIZE_COLUMN) instanceof Integer size) {
      hasOmitted |= size > MAX_STREAM_BYTES;
      if (!hasOmitted) {
        events.add(Pages.event(rows));
      }
    }
    return hasOmitted && events.isEmpty() ? null : new Prefix(header, events);
  }

  /**
   * Reads the rest of a page alone. It stops where the stream ended during the shared statement, so
   * that the page describes the stream at one moment.
   */
  private Page complete(Read read, @Nullable Prefix prefix) throws SQLException {
    if (prefix == null) {
      return readAlone(read);
    }
    Page page = Pages.page(read, prefix.header, prefix.events, mark);
    int room = read.maxEvents() - prefix.events.size();
    if (page.end() || room == 0) {
      return page;
    }
    int count = (int) Math.min(room, Math.abs(prefix.header.finalEvent() - page.next()) + 1);
    List<RecordedEvent> rest = readAlone(read.from(page.next()).atMost(count)).events();
    if (rest.isEmpty() || rest.getFirst().revision() != page.next()) {
      return readAlone(read); // The stream has been truncated or deleted in the meantime.
    }
    prefix.events.addAll(rest);
    return Pages.page(read, prefix.header, prefix.events, mark);
  }
}
