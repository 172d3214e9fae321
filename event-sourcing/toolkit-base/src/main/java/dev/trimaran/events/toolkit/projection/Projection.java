package dev.trimaran.events.toolkit.projection;

import dev.trimaran.base.Checks;
import dev.trimaran.events.toolkit.context.Metadata;
import dev.trimaran.events.toolkit.limits.ErasureNotices;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.log.Timeouts;
import dev.trimaran.events.toolkit.serialization.CurrentForms;
import dev.trimaran.events.toolkit.serialization.EventSerializer;
import dev.trimaran.events.toolkit.serialization.Shredded;
import dev.trimaran.events.toolkit.worker.CallMonitor;
import dev.trimaran.events.toolkit.worker.core.Versions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The definition of a read model: its tables, and how each event changes them. A definition is
 * immutable, and each configuration method returns a modified copy.
 *
 * <pre>{@code
 * Projection.named("balances")
 *     .schema("CREATE TABLE {balances} (account VARCHAR PRIMARY KEY, amount BIGINT NOT NULL)")
 *     .on(Opened.class, (event, db) ->
 *         db.update("INSERT INTO {balances} VALUES (?, 0)", event.account()))
 *     .on(Deposited.class, (event, db) ->
 *         db.update("UPDATE {balances} SET amount = amount + ? WHERE account = ?",
 *             event.amount(), event.account()))
 * }</pre>
 *
 * <p>In the schema and the handlers, write the names of the projection's own tables in braces. This
 * lets a rebuild redirect the statements to a new set of tables. The rest of the application uses
 * the name without braces: {@code balances} is a view of the current table.
 */
public final class Projection {

  private static final Pattern NAME = Pattern.compile("[A-Za-z][A-Za-z0-9_.-]{0,99}");

  private final String name;
  private final int version;
  private final List<String> schema;
  private final Map<Class<?>, Handler<Object>> classes;
  private final Map<String, Handler<RecordedEvent>> types;
  private final SqlHandlers sql;
  private final Duration callTimeout;
  private final Declarations declared;

  private record Declarations(boolean hiddenRows, boolean independentStreams) {}

  Projection(
      String name,
      int version,
      List<String> schema,
      Map<Class<?>, Handler<Object>> classes,
      Map<String, Handler<RecordedEvent>> types,
      SqlHandlers sql,
      Duration callTimeout,
      Declarations declared) {
    this.name = name;
    this.version = version;
    this.schema = schema;
    this.classes = classes;
    this.types = types;
    this.sql = sql;
    this.callTimeout = callTimeout;
    this.declared = declared;
  }

  /**
   * Creates a projection without handlers.
   *
   * @param name the name under which the checkpoint is stored: a letter followed by up to 99
   *     letters, digits, underscores, dots or dashes
   */
  public static Projection named(String name) {
    Checks.argument(
        NAME.matcher(name).matches(),
        "a projection name must be a letter followed by up to 99 letters, digits, '_', '.' or '-'");
    return new Projection(
        name,
        1,
        List.of(),
        Map.of(),
        Map.of(),
        SqlHandlers.NONE,
        Timeouts.MAX,
        new Declarations(false, false));
  }

  /**
   * Adds the statements that create the projection's tables and indexes. Write table names in
   * braces.
   *
   * <p>An index name must include the name of its table, as in {@code CREATE INDEX
   * {balances}_amount ON {balances} (amount)}. This keeps index names unique when a rebuild creates
   * a second set of tables and indexes.
   *
   * <p>Braces are for permanent tables, so views and temporary tables in braces are rejected. A
   * table without braces is created with a warning: the projection cannot be rebuilt, and a reset
   * does not empty the table. Braces in a comment or string literal are not replaced, unless the
   * literal names a database object, as in {@code nextval('{t}_id')}.
   *
   * @param statements the statements; each string may contain several, separated by semicolons
   * @throws ProjectionException if an index name does not include its table, or a table name is too
   *     long
   */
  public Projection schema(String... statements) {
    List<String> updated = new ArrayList<>(schema);
    for (String script : statements) {
      updated.addAll(SqlText.statements(script));
    }
    List<String> tables = TableNames.createdTables(updated);
    for (String table : tables) {
      if (table.length() > TableNames.MAX_LENGTH) {
        throw new ProjectionException(
            "the name of table "
                + table
                + " has more than "
                + TableNames.MAX_LENGTH
                + " characters: shorten it");
      }
    }
    for (String index : TableNames.indexes(updated)) {
      if (!TableNames.mentions(index, tables)) {
        throw new ProjectionException(
            """
            the name of index %s must include its table in braces, as in {balances}_amount, \
            because a rebuild creates a second index\
            """
                .formatted(index));
      }
    }
    return new Projection(name, version, updated, classes, types, sql, callTimeout, declared);
  }

  /**
   * Sets the handler for events of the given class. If the class is a sealed interface, the handler
   * applies to all records that implement it.
   *
   * <p>Each event goes to only one handler. The handler for the event's exact class is preferred.
   * If there is none, the first handler that was registered for a supertype of the event is used.
   */
  public <E> Projection on(Class<E> event, Handler<? super E> handler) {
    Map<Class<?>, Handler<Object>> updated = new LinkedHashMap<>(classes);
    updated.put(event, (value, db) -> handler.on(event.cast(value), db));
    return new Projection(name, version, schema, updated, types, sql, callTimeout, declared);
  }

  /**
   * Sets the handler for an event type that has no Java class. The handler receives the raw
   * recorded events: renames and upcasters do not apply, and an erased event has no data.
   */
  public Projection onType(String type, Handler<RecordedEvent> handler) {
    Map<String, Handler<RecordedEvent>> updated = new LinkedHashMap<>(types);
    updated.put(type, handler);
    return new Projection(name, version, schema, classes, updated, sql, callTimeout, declared);
  }

  /**
   * Sets the handler for erasures, which receives the subject of each call of {@code forget}. It
   * runs in order with the events, so also after a downtime and in a rebuild. A rebuild receives
   * the erased events without their data, so the handler should leave the rows as they would be
   * then.
   *
   * <pre>{@code
   * .onForgotten((customer, db) -> db.update("DELETE FROM {addresses} WHERE customer = ?", customer))
   * }</pre>
   *
   * <p>An erasure concerns all streams, so such a projection cannot have several partitions. On a
   * Trimaran store, its user must be allowed to read the stream {@code handler::erasures}.
   */
  public Projection onForgotten(Handler<String> handler) {
    return onType(
        ErasureNotices.TYPE, (notice, db) -> handler.on(ErasureNotices.subjectOf(notice), db));
  }

  boolean followsErasures() {
    return types.containsKey(ErasureNotices.TYPE);
  }

  /**
   * Sets the version of this definition. The projection does not write to tables that were built by
   * a different version. After increasing the version, call {@link Projector#rebuild} to replace
   * the tables.
   *
   * @param number the version; the default is 1
   */
  public Projection version(int number) {
    return new Projection(name, number, schema, classes, types, sql, callTimeout, declared);
  }

  /**
   * Sets how long a handler may take for one event while the projection runs in the background, at
   * least 1 ms. By default, there is no limit. A slower call is interrupted, its transaction is
   * rolled back, and its event has {@linkplain Quarantined failed}.
   */
  public Projection callTimeout(Duration timeout) {
    Checks.argument(
        timeout.compareTo(Duration.ofMillis(1)) >= 0,
        "the call timeout must be at least 1 ms, but is " + timeout);
    return new Projection(
        name, version, schema, classes, types, sql, Timeouts.clamp(timeout), declared);
  }

  /**
   * Lets the projection run although PostgreSQL's row-level security can hide rows of its tables.
   * By default, it reports a failure and waits, because an {@code UPDATE} or {@code DELETE} would
   * skip a hidden row without an error. Tables that its schema does not create are never checked.
   *
   * <p>Declare this if the handlers only insert, or select the visible rows themselves. A
   * transaction holds the events of several tenants, so set the tenant for every event:
   *
   * <pre>{@code
   * db.update("SELECT set_config('app.tenant', ?, true)", event.tenant());
   * }</pre>
   */
  public Projection allowHiddenRows() {
    return with(new Declarations(true, declared.independentStreams));
  }

  /**
   * Declares that the rows do not depend on the order of events from different streams, as when
   * each stream has its own rows. A failing event then {@linkplain Quarantined quarantines} only
   * its stream, and the other streams continue. By default, a projection with one partition stops
   * at the event.
   */
  public Projection independentStreams() {
    return with(new Declarations(declared.hiddenRows, true));
  }

  private Projection with(Declarations other) {
    return new Projection(name, version, schema, classes, types, sql, callTimeout, other);
  }

  /** Returns whether streams may overtake each other. Partitions imply that declaration. */
  boolean hasIndependentStreams(int partitions) {
    return declared.independentStreams || partitions > 1;
  }

  boolean allowsHiddenRows() {
    return declared.hiddenRows;
  }

  Projection with(SqlHandlers handlers) {
    return new Projection(name, version, schema, classes, types, handlers, callTimeout, declared);
  }

  SqlHandlers sql() {
    return sql;
  }

  Duration callTimeout() {
    return callTimeout;
  }

  public String name() {
    return name;
  }

  int version() {
    return version;
  }

  List<String> schema() {
    return schema;
  }

  /** Returns the names of the tables that the schema creates. */
  List<String> tables() {
    return TableNames.createdTables(schema);
  }

  /**
   * Checks that this definition may write to tables built by the given version.
   *
   * @throws ProjectionException if the versions differ
   */
  void requireVersion(int tablesVersion) {
    requireNotOlderThan(tablesVersion);
    if (version > tablesVersion) {
      throw ProjectionException.ofOlderTables(name, version, tablesVersion);
    }
  }

  /**
   * Checks that this definition is not older than the version that built the tables. During a
   * rolling deployment, old application instances must not modify tables that new instances have
   * built.
   */
  void requireNotOlderThan(int tablesVersion) {
    if (version < tablesVersion) {
      throw ProjectionException.ofNewerTables(name, version, tablesVersion);
    }
  }

  /** Returns the types of the events that this projection handles. */
  List<String> types(EventSerializer events) {
    Set<String> names = new TreeSet<>(types.keySet());
    classes.keySet().forEach(event -> names.addAll(events.typesOf(event)));
    names.addAll(sql.storedTypes(name, events));
    return List.copyOf(names);
  }

  /** Returns the latest versions that the serializer reads of those types. */
  Versions versions(EventSerializer events) {
    return Versions.of(types(events), events::version);
  }

  /** Returns the query for the events that this projection handles. */
  EventQuery query(EventSerializer events) {
    List<String> typeNames = types(events);
    Checks.argument(
        !typeNames.isEmpty(),
        "projection " + name + " handles no events: add a handler with on or onType");
    return new EventQuery(List.of(new EventQuery.Item(typeNames, List.of())));
  }

  /** Passes an event to its handler. Returns false if it was erased and has no replacement. */
  boolean apply(RecordedEvent event, EventSerializer events, ReadModel db, CallMonitor monitor)
      throws Exception {
    return monitor.run(() -> Metadata.of(event).call(() -> apply(event, events, db)));
  }

  private boolean apply(RecordedEvent event, EventSerializer events, ReadModel db)
      throws Exception {
    boolean hasData = !Shredded.is(event);
    Handler<RecordedEvent> rawHandler = types.get(event.type());
    if (rawHandler != null) {
      rawHandler.on(event, db);
      return hasData;
    }
    if (sql.usesCurrentForms()) {
      List<CurrentForms.Form> forms =
          UnreadableEvents.read(() -> SqlHandlers.currentForms(events).read(event));
      for (CurrentForms.Form form : forms) {
        applyForm(event, form, db);
      }
      return hasData || !forms.isEmpty();
    }
    Handler<EventValues> statements = sql.byType().get(event.type());
    if (statements != null) {
      if (hasData) {
        statements.on(new EventValues(event), db);
      }
      return hasData;
    }
    List<Object> values = UnreadableEvents.read(() -> events.read(event));
    for (Object value : values) {
      applyValue(value, db);
    }
    return hasData || !values.isEmpty();
  }

  private void applyForm(RecordedEvent event, CurrentForms.Form form, ReadModel db)
      throws Exception {
    Handler<EventValues> statements = sql.byType().get(form.type());
    if (statements != null) {
      statements.on(new EventValues(event, form.type(), form.data()), db);
    } else if (form.value() != null) {
      applyValue(form.value(), db);
    }
  }

  private void applyValue(Object value, ReadModel db) throws Exception {
    Handler<Object> handler = handlerOf(value);
    if (handler != null) {
      handler.on(value, db);
    }
  }

  private @Nullable Handler<Object> handlerOf(Object event) {
    Handler<Object> exact = classes.get(event.getClass());
    if (exact != null) {
      return exact;
    }
    for (Map.Entry<Class<?>, Handler<Object>> entry : classes.entrySet()) {
      if (entry.getKey().isInstance(event)) {
        return entry.getValue();
      }
    }
    return null;
  }
}
