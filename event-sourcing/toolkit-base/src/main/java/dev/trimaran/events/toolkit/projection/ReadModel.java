package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.log.RecordedEvent;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Gives a projection's event handler access to the tables of the read model. All statements run in
 * the transaction of the event that is being handled. In SQL, write the names of the projection's
 * own tables in braces: {@code {balances}}.
 */
public final class ReadModel {

  /** The maximum number of cached prepared statements. The least recently used is closed first. */
  static final int MAX_STATEMENTS = 256;

  /** The maximum number of executions of one statement in a JDBC batch. */
  private static final int MAX_QUEUED = 1024;

  private static final String INSERT_EFFECT =
      "INSERT INTO trimaran_outbox VALUES (?, ?, ?, ?, ?, ?, ?, ?, 0, 0, '')";

  private final Connection db;
  private final Dialect dialect;
  private final Ownership owner;
  private final List<String> tables;
  private final Map<String, String> resolved;
  private final Map<String, PreparedStatement> statements = new LinkedHashMap<>(16, 0.75f, true);
  private final List<Object[]> effects = new ArrayList<>();
  private @Nullable PreparedStatement queue;
  private int queued;
  private @Nullable RecordedEvent event;
  private boolean effectsSuppressed;
  private int ordinal;
  private boolean isParallel;

  /**
   * The first failure in a parallel transaction, which must be repeated even if a handler catches
   * it.
   */
  private @Nullable SQLException conflict;

  /**
   * Creates an instance. {@code resolved} keeps the statements with their physical table names, so
   * that later transactions need not parse them again.
   */
  ReadModel(
      Connection db,
      Dialect dialect,
      Ownership owner,
      List<String> tables,
      Map<String, String> resolved) {
    this.resolved = resolved;
    this.db = db;
    this.dialect = dialect;
    this.owner = owner;
    this.tables = tables;
  }

  /**
   * Sets the event that the next changes belong to. If {@code suppressEffects} is true, calls to
   * {@link #effect} are ignored for this event.
   */
  void beginEvent(RecordedEvent next, boolean suppressEffects) {
    event = next;
    effectsSuppressed = suppressEffects;
    ordinal = 0;
  }

  /** Sets whether other partitions may write during the next transaction. */
  void setParallel(boolean parallel) {
    isParallel = parallel;
    conflict = null;
  }

  /** Converts a row of a result to a value. */
  @FunctionalInterface
  public interface Row<T> {
    T of(ResultSet row) throws SQLException;
  }

  /**
   * Executes an INSERT, UPDATE or DELETE statement. The statement is batched and sent to the
   * database later, but always before the next query.
   *
   * <p>Besides the types of JDBC, a value can be an {@code Instant} or a {@code ZonedDateTime} for
   * a timestamp with a time zone, a {@code Duration} or a {@code Period} for an interval, or a
   * {@code Year} or a {@code BigInteger} for a number. Enums, {@code YearMonth}, {@code MonthDay},
   * {@code ZoneId}, {@code Currency}, {@code Locale} and {@code URI} are bound as text. SQLite
   * stores all these types as text.
   *
   * @param values the values for the {@code ?} placeholders; an {@code Optional} is bound as its
   *     value, or as NULL if it is empty
   */
  public void update(String sql, @Nullable Object... values) throws SQLException {
    enqueue(sql, values, null);
  }

  void enqueue(String sql, @Nullable Object[] values, @Nullable TextParameters texts)
      throws SQLException {
    PreparedStatement statement = prepareCached(sql);
    if (statement != queue || queued == MAX_QUEUED) {
      send();
      queue = statement;
    }
    bind(statement, values);
    if (texts != null && dialect == Dialect.POSTGRESQL) {
      texts.adjust(db, statement, values);
    }
    statement.addBatch();
    queued++;
    if (isParallel && dialect == Dialect.H2) {
      // H2 continues a JDBC batch after a failure, so each statement could wait for the lock
      // timeout.
      send();
    }
  }

  /** Runs a query. The result reflects all updates made so far. */
  public <T> List<T> query(String sql, Row<T> row, @Nullable Object... values) throws SQLException {
    send();
    PreparedStatement statement = prepareCached(sql);
    bind(statement, values);
    return run(_ -> Database.rows(statement, row::of));
  }

  /**
   * Returns the transaction's connection, for direct JDBC access. Do not commit, roll back or close
   * it. Use {@link #sql} to resolve table names in braces.
   */
  public Connection connection() throws SQLException {
    send();
    return db;
  }

  /** Returns the SQL text with each table name in braces replaced by the physical table name. */
  public String sql(String text) {
    return TableNames.physical(text, tables, owner.generation());
  }

  /** Returns the event being handled, including its stream, position and timestamp. */
  public RecordedEvent event() {
    return Objects.requireNonNull(event, "no event is being handled");
  }

  /**
   * Requests a side effect outside the database. The effect is stored in an outbox table, and
   * {@link Projector#deliver} delivers it after the commit. A rebuild does not repeat the effect.
   *
   * @throws ProjectionException if the projection was started with {@link Projector#live}, because
   *     every process that runs such a projection would deliver the effect
   */
  public void effect(String topic, String payload) {
    if (owner.equals(LiveProjection.NO_OWNER)) {
      throw new ProjectionException(
          "a live projection cannot have effects, because every process that runs it would deliver"
              + " them: run it async or inline");
    }
    if (effectsSuppressed) {
      return;
    }
    RecordedEvent cause = event();
    effects.add(
        new Object[] {
          owner.projection(),
          owner.generation(),
          cause.position(),
          ordinal++,
          cause.stream(),
          cause.id().toString(),
          topic,
          payload
        });
  }

  /** Executes a statement immediately and returns the number of affected rows. */
  int execute(String sql, Object... values) throws SQLException {
    send();
    PreparedStatement statement = prepareCached(sql);
    bind(statement, values);
    return statement.executeUpdate();
  }

  boolean hasConflict() {
    return conflict != null;
  }

  /** Sends all queued changes to the database. */
  void flush() throws SQLException {
    for (Object[] effect : effects) {
      update(INSERT_EFFECT, effect);
    }
    effects.clear();
    send();
  }

  /** Drops the queued changes, after a rollback. */
  void discard() throws SQLException {
    effects.clear();
    if (queue != null) {
      queue.clearBatch();
    }
    queue = null;
    queued = 0;
  }

  private <T> T run(Database.Work<T> statement) throws SQLException {
    try {
      return statement.run(db);
    } catch (SQLException e) {
      if (isParallel) {
        conflict = e;
      }
      throw e;
    }
  }

  private void send() throws SQLException {
    if (conflict != null) {
      throw conflict;
    }
    if (queue != null && queued > 0) {
      queued = 0;
      PreparedStatement batch = queue;
      run(_ -> batch.executeBatch());
    }
    queue = null;
  }

  private PreparedStatement prepareCached(String sql) throws SQLException {
    PreparedStatement cached = statements.get(sql);
    if (cached != null) {
      return cached;
    }
    if (statements.size() == MAX_STATEMENTS) {
      send();
      var eldest = statements.entrySet().iterator();
      eldest.next().getValue().close();
      eldest.remove();
    }
    PreparedStatement statement = db.prepareStatement(resolve(sql));
    statements.put(sql, statement);
    return statement;
  }

  private String resolve(String sql) {
    if (resolved.size() >= MAX_STATEMENTS) {
      resolved.clear();
    }
    return resolved.computeIfAbsent(sql, text -> validate(sql(text)));
  }

  private String validate(String sql) {
    // Skip this check on H2. H2 accepts a name that is still in braces, and tables created by
    // earlier releases depend on that behavior.
    if (dialect != Dialect.H2) {
      TableNames.requireResolved(sql, tables);
    }
    if (dialect == Dialect.SQLITE && SqlText.statements(sql).size() > 1) {
      throw new ProjectionException(
          "SQLite would run only the first of these statements, so pass them one by one: " + sql);
    }
    return sql;
  }

  private void bind(PreparedStatement statement, @Nullable Object[] values) throws SQLException {
    for (int i = 0; i < values.length; i++) {
      Arguments.bind(statement, i + 1, values[i], dialect);
    }
  }
}
