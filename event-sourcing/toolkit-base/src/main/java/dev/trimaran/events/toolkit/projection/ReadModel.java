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
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The tables of a read model, in the transaction of the event that is being handled. SQL names the
 * projection's own tables in braces: {@code {balances}}.
 */
public final class ReadModel {

  /** The most prepared statements that are kept. The least recently used one is closed first. */
  static final int MAX_STATEMENTS = 256;

  /** The most changes of one statement that are sent together. */
  private static final int MAX_QUEUED = 1024;

  private static final String EFFECT =
      "INSERT INTO trimaran_outbox VALUES (?, ?, ?, ?, ?, ?, ?, ?, 0, 0, '')";

  private final Connection db;
  private final Dialect dialect;
  private final Ownership owner;
  private final List<String> tables;
  private final Map<String, PreparedStatement> statements = new LinkedHashMap<>(16, 0.75f, true);
  private final List<Object[]> effects = new ArrayList<>();
  private @Nullable PreparedStatement queue;
  private int queued;
  private @Nullable RecordedEvent event;
  private boolean silent;
  private int ordinal;

  ReadModel(Connection db, Dialect dialect, Ownership owner, List<String> tables) {
    this.db = db;
    this.dialect = dialect;
    this.owner = owner;
    this.tables = tables;
  }

  /** Sets the event that the next changes belong to. */
  void at(RecordedEvent next, boolean quietly) {
    event = next;
    silent = quietly;
    ordinal = 0;
  }

  /** Converts a row of a result to a value. */
  @FunctionalInterface
  public interface Row<T> {
    T of(ResultSet row) throws SQLException;
  }

  /**
   * Changes rows. The change is sent to the database later, together with others of the same
   * statement, but always before the next query.
   *
   * @param values for the question marks; an {@code Optional} becomes its value, or NULL
   */
  public void update(String sql, @Nullable Object... values) throws SQLException {
    PreparedStatement statement = prepared(sql);
    if (statement != queue || queued == MAX_QUEUED) {
      send();
      queue = statement;
    }
    bind(statement, values);
    statement.addBatch();
    queued++;
  }

  /** Reads rows, with all changes so far. */
  public <T> List<T> query(String sql, Row<T> row, @Nullable Object... values) throws SQLException {
    send();
    PreparedStatement statement = prepared(sql);
    bind(statement, values);
    return Database.rows(statement, row::of);
  }

  /**
   * The connection of the transaction, for everything else. Do not commit, roll back or close it.
   * {@link #sql} replaces names in braces.
   */
  public Connection connection() throws SQLException {
    send();
    return db;
  }

  /** Replaces table names in braces by those of the current tables. */
  public String sql(String text) {
    return TableNames.physical(text, tables, owner.generation());
  }

  /** The event that is being handled, with its stream, position and time. */
  public RecordedEvent event() {
    return Objects.requireNonNull(event, "no event is being handled");
  }

  /**
   * Requests an action outside the database. It becomes a row in an outbox, and {@link
   * Projector#deliver} delivers it after the commit. A rebuild does not repeat it.
   *
   * @throws ProjectionException when the projection is live, because each process that runs it
   *     would deliver the effect
   */
  public void effect(String topic, String payload) {
    if (owner.equals(LiveRun.NOBODY)) {
      throw new ProjectionException(
          "a live projection cannot have effects, because every process that runs it would deliver"
              + " them: run it async or inline");
    }
    if (silent) {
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

  /** Changes rows immediately, and returns how many. */
  int execute(String sql, Object... values) throws SQLException {
    send();
    PreparedStatement statement = prepared(sql);
    bind(statement, values);
    return statement.executeUpdate();
  }

  /** Sends all queued changes to the database. */
  void flush() throws SQLException {
    for (Object[] effect : effects) {
      update(EFFECT, effect);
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

  private void send() throws SQLException {
    if (queue != null && queued > 0) {
      queued = 0;
      var unused = queue.executeBatch();
    }
    queue = null;
  }

  private PreparedStatement prepared(String sql) throws SQLException {
    PreparedStatement known = statements.get(sql);
    if (known != null) {
      return known;
    }
    if (statements.size() == MAX_STATEMENTS) {
      send();
      var eldest = statements.entrySet().iterator();
      eldest.next().getValue().close();
      eldest.remove();
    }
    PreparedStatement statement = db.prepareStatement(checked(sql(sql)));
    statements.put(sql, statement);
    return statement;
  }

  private String checked(String sql) {
    if (dialect != Dialect.H2) { // H2 drops braces, which tables of earlier releases rely on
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
      Object value = plain(values[i]);
      statement.setObject(i + 1, value == null ? null : dialect.argument(value));
    }
  }

  /** Unwraps an {@code Optional}; null when it is empty. */
  private static @Nullable Object plain(@Nullable Object value) {
    return switch (value) {
      case Optional<?> some -> plain(some.orElse(null));
      case OptionalInt some -> some.isPresent() ? some.getAsInt() : null;
      case OptionalLong some -> some.isPresent() ? some.getAsLong() : null;
      case OptionalDouble some -> some.isPresent() ? some.getAsDouble() : null;
      case null, default -> value;
    };
  }
}
