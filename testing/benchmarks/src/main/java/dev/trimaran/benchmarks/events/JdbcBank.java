package dev.trimaran.benchmarks.events;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.UUID;
import javax.sql.DataSource;
import tools.jackson.databind.json.JsonMapper;

/**
 * The application written by hand, on a plain table. Its positions can have gaps and need not
 * follow commit order, so it updates its balances in the transaction of the append.
 */
final class JdbcBank implements Bank {

  static final String BALANCES = "CREATE TABLE %s (account text PRIMARY KEY, amount bigint)";

  static final String UPSERT =
      "INSERT INTO %s AS b VALUES (?, ?)"
          + " ON CONFLICT (account) DO UPDATE SET amount = b.amount + excluded.amount";

  static final String SCHEMA =
      "CREATE TABLE plain (position bigserial PRIMARY KEY, stream text, revision int, id uuid,"
          + " type text, data bytea, UNIQUE (stream, revision));"
          + BALANCES.formatted("balances");

  private static final String UPDATE_BALANCES = UPSERT.formatted("balances");
  private static final int PAGE_EVENTS = 1_000;

  record Change(String account, int amount) {}

  private final DataSource pool;
  private int filledEvents;
  private int readModels;

  JdbcBank(DataSource pool) {
    this.pool = pool;
  }

  @Override
  public void fill(int accounts) throws SQLException {
    try (Connection db = pool.getConnection()) {
      db.setAutoCommit(false);
      for (int i = 0; i < accounts; i++) {
        for (int revision = 0; revision < ACCOUNT_EVENTS; revision++) {
          append(db, revision, new Change("filled-" + i, 1));
        }
      }
      db.commit();
    }
    filledEvents = accounts * ACCOUNT_EVENTS;
  }

  @Override
  public void withdraw(String account) throws SQLException {
    try (Connection db = pool.getConnection()) {
      withdraw(db, account);
    }
  }

  @Override
  public void withdraw(Connection transaction, String account) throws SQLException {
    handle(transaction, new Change(account, -1));
  }

  /** Returns the new balance. */
  private static int handle(Connection db, Change change) throws SQLException {
    int revision = 0;
    int balance = change.amount;
    try (PreparedStatement read =
        db.prepareStatement(
            "SELECT id, type, data FROM plain WHERE stream = ? ORDER BY revision")) {
      read.setString(1, change.account);
      try (ResultSet rows = read.executeQuery()) {
        for (; rows.next(); revision++) {
          balance += JsonMapper.shared().readValue(rows.getBytes(3), Change.class).amount;
        }
      }
    }
    append(db, revision, change);
    return balance;
  }

  private static void append(Connection db, int revision, Change change) throws SQLException {
    try (PreparedStatement append =
        db.prepareStatement(
            "INSERT INTO plain (stream, revision, id, type, data) VALUES (?, ?, ?, 'Change', ?)")) {
      append.setString(1, change.account);
      append.setInt(2, revision);
      append.setObject(3, UUID.randomUUID());
      append.setBytes(4, JsonMapper.shared().writeValueAsBytes(change));
      append.execute();
    }
  }

  @Override
  public void catchUp() throws SQLException {
    readModels++;
    String table = "copy" + readModels;
    try (Connection db = pool.getConnection();
        Statement create = db.createStatement();
        PreparedStatement write = db.prepareStatement(UPSERT.formatted(table));
        PreparedStatement read =
            db.prepareStatement(
                "SELECT position, data FROM plain WHERE position > ? ORDER BY position LIMIT "
                    + PAGE_EVENTS)) {
      create.execute(BALANCES.formatted(table));
      db.setAutoCommit(false);
      long position = 0;
      while (position < filledEvents) {
        read.setLong(1, position);
        try (ResultSet rows = read.executeQuery()) {
          while (rows.next()) {
            position = rows.getLong(1);
            bind(write, JsonMapper.shared().readValue(rows.getBytes(2), Change.class));
            write.addBatch();
          }
        }
        write.executeBatch();
        db.commit();
      }
    }
  }

  private static void bind(PreparedStatement upsert, Change change) throws SQLException {
    upsert.setString(1, change.account);
    upsert.setInt(2, change.amount);
  }

  @Override
  public Runnable startBalances() {
    return () -> {};
  }

  @Override
  public void depositVisibly(String account) throws SQLException {
    try (Connection db = pool.getConnection();
        PreparedStatement upsert = db.prepareStatement(UPDATE_BALANCES)) {
      db.setAutoCommit(false);
      var deposit = new Change(account, 1);
      handle(db, deposit);
      bind(upsert, deposit);
      upsert.execute();
      db.commit();
    }
  }
}
