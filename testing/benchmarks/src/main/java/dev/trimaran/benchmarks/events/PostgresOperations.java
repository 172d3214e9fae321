package dev.trimaran.benchmarks.events;

import dev.trimaran.benchmarks.load.LoadGenerator;
import dev.trimaran.benchmarks.load.LoadResult;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;

/**
 * Runs the operations on the table of {@link PostgresEvents}. A subscriber listens on a channel
 * with the name of its stream, and selects the new rows after each notification.
 */
final class PostgresOperations extends OperationClient {

  private static final String STREAM_FROM =
      PostgresEvents.SELECT + " where stream = ? and version >= ? order by version";

  private final PostgresServers servers;
  private final Connection connection;
  private final List<Connection> listeners = new ArrayList<>();
  private final SplittableRandom random = new SplittableRandom(48);

  PostgresOperations(PostgresServers servers) throws SQLException {
    this.servers = servers;
    this.connection = servers.connect();
  }

  @Override
  void append(List<String> streams, long length, String type, int events, byte[] data)
      throws SQLException {
    boolean isOneRow = streams.size() * events == 1;
    connection.setAutoCommit(isOneRow);
    String notify = listeners.isEmpty() ? "" : " returning pg_notify(stream, '')";
    try (PreparedStatement insert = connection.prepareStatement(PostgresEvents.INSERT + notify)) {
      for (String stream : streams) {
        for (int i = 0; i < events; i++) {
          var id = new UUID(random.nextLong(), random.nextLong());
          PostgresEvents.bind(insert, stream, new EventParser.Event(id, type, length + i, data));
          if (isOneRow) {
            insert.execute();
            return;
          }
          insert.addBatch();
        }
      }
      insert.executeBatch();
      connection.commit();
    }
  }

  @Override
  LoadResult measureReads(
      Operation.Read read, Duration ramp, Duration window, LoadGenerator.Probe probe)
      throws SQLException, InterruptedException {
    PreparedStatement select =
        connection.prepareStatement(
            PostgresEvents.SELECT + " where " + condition(read) + " limit " + read.events());
    ClosedLoop.Call call =
        () -> {
          long start = read.start(random);
          select.setLong(1, start);
          int count = 0;
          EventParser.Event last = null;
          try (ResultSet rows = select.executeQuery()) {
            while (rows.next()) {
              last = PostgresEvents.event(rows);
              count++;
            }
          }
          return last != null && read.isCorrect(start, count, last);
        };
    return new ClosedLoop().run(List.of(call), ramp, window, probe);
  }

  private static String condition(Operation.Read read) {
    String stream = "stream = '" + read.history().stream + "'";
    String type = read.history().type;
    String inLog = " and position >= ? order by position";
    return switch (read.selection()) {
      case STREAM -> stream + " and version >= ? order by version";
      case STREAM_BACKWARD, STREAM_END -> stream + " and version <= ? order by version desc";
      case ALL_BACKWARD -> "position < ? order by position desc";
      case TYPE_PREFIX -> "type like '" + type + "%'" + inLog;
      case TYPE_REGEX -> "type ~ '^" + type + "'" + inLog;
      case CATEGORY -> "stream like '" + type + "-%'" + inLog;
    };
  }

  @Override
  boolean catchUp(Operation.History history, int events) throws SQLException {
    connection.setAutoCommit(false); // The driver uses a cursor only in a transaction.
    return receive(connection, history.stream, history.events - events) == events;
  }

  private static int receive(Connection source, String stream, long from) throws SQLException {
    try (PreparedStatement select = source.prepareStatement(STREAM_FROM)) {
      select.setFetchSize(PostgresEvents.FETCH_SIZE);
      select.setString(1, stream);
      select.setLong(2, from);
      return PostgresEvents.rows(select);
    }
  }

  @Override
  void subscribe(List<String> streams, Semaphore received) throws SQLException {
    Connection listener = servers.connect();
    listeners.add(listener);
    try (Statement statement = listener.createStatement()) {
      for (String stream : streams) {
        statement.execute("listen \"" + stream + "\"");
      }
    }
    Thread.ofPlatform().daemon().start(() -> listen(listener, received));
  }

  private static void listen(Connection listener, Semaphore received) {
    Map<String, Integer> lengths = new HashMap<>();
    try {
      while (true) {
        for (PGNotification notification :
            listener.unwrap(PGConnection.class).getNotifications(0)) {
          String stream = notification.getName();
          int events = receive(listener, stream, lengths.getOrDefault(stream, 0));
          lengths.merge(stream, events, Integer::sum);
          received.release(events);
        }
      }
    } catch (SQLException _) {
      // Either the measurement has ended, or the writer reports the missing deliveries.
    }
  }

  @Override
  public void close() {
    try {
      for (Connection listener : listeners) {
        listener.abort(Runnable::run);
      }
      connection.close();
    } catch (SQLException e) {
      throw new IllegalStateException("closing a connection: " + e.getMessage(), e);
    }
  }
}
