package dev.trimaran.benchmarks.events;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.SplittableRandom;
import java.util.UUID;

/** The table and SQL statements of a typical event store built on PostgreSQL. */
final class PostgresEvents {

  static final String SCHEMA =
      """
      create table events (
        position bigint generated always as identity primary key,
        stream text not null,
        version bigint not null,
        id uuid not null,
        type text not null,
        data bytea not null,
        metadata bytea not null,
        created timestamptz not null default now(),
        unique (stream, version))
      """;

  static final String INSERT =
      "insert into events (stream, version, id, type, data, metadata) values (?, ?, ?, ?, ?, ?)";

  static final String SELECT =
      "select position, stream, version, id, type, data, metadata, created from events";
  static final int FETCH_SIZE = 1_000;

  private PostgresEvents() {}

  /**
   * Appends events over one connection. The table's unique constraint on stream and version rejects
   * an event whose version already exists.
   */
  static final class Appends {

    private final Connection connection;
    private final PreparedStatement insert;
    private final byte[] data;
    private final SplittableRandom random = new SplittableRandom(46);

    Appends(Connection connection, int dataBytes) throws SQLException {
      this.connection = connection;
      this.insert = connection.prepareStatement(INSERT);
      this.data = new byte[dataBytes];
      random.nextBytes(data);
    }

    /** Appends the events in a single transaction. */
    void append(String stream, long version, int events) throws SQLException {
      if (events == 1) {
        bind(stream, version);
        insert.executeUpdate();
        return;
      }
      connection.setAutoCommit(false);
      for (int i = 0; i < events; i++) {
        bind(stream, version + i);
        insert.addBatch();
      }
      insert.executeBatch();
      connection.commit();
    }

    private void bind(String stream, long version) throws SQLException {
      var id = new UUID(random.nextLong(), random.nextLong());
      PostgresEvents.bind(insert, stream, new EventParser.Event(id, "benchmark", version, data));
    }
  }

  /** Sets the parameters of {@link #INSERT}. */
  static void bind(PreparedStatement insert, String stream, EventParser.Event event)
      throws SQLException {
    insert.setString(1, stream);
    insert.setLong(2, event.revision());
    insert.setObject(3, event.id());
    insert.setString(4, event.type());
    insert.setBytes(5, event.data());
    insert.setBytes(6, new byte[0]);
  }

  /** Returns a call that reads a random stream, and expects the given number of events. */
  static ClosedLoop.Call streamRead(Connection connection, int streams, int events)
      throws SQLException {
    var random = new SplittableRandom(47);
    PreparedStatement select =
        connection.prepareStatement(SELECT + " where stream = ? order by version limit 100");
    return () -> {
      select.setString(1, RequestFields.stream("filled", random.nextInt(streams)));
      return rows(select) == events;
    };
  }

  /** Returns a call that reads the first events in position order, using a database cursor. */
  static ClosedLoop.Call logRead(Connection connection, int events) throws SQLException {
    connection.setAutoCommit(false);
    PreparedStatement select = connection.prepareStatement(SELECT + " order by position limit ?");
    select.setFetchSize(FETCH_SIZE);
    select.setInt(1, events);
    return () -> rows(select) == events;
  }

  static EventParser.Event event(ResultSet row) throws SQLException {
    return new EventParser.Event(
        row.getObject(4, UUID.class), row.getString(5), row.getLong(3), row.getBytes(6));
  }

  static int rows(PreparedStatement select) throws SQLException {
    int rows = 0;
    try (ResultSet result = select.executeQuery()) {
      while (result.next()) {
        rows += event(result).data().length > 0 ? 1 : 0;
      }
    }
    return rows;
  }
}
