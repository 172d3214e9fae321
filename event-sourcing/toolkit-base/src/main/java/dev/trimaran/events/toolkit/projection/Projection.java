package dev.trimaran.events.toolkit.projection;

import dev.trimaran.base.Checks;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.serialization.EventSerializer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A read model: its tables, and what each event changes in them.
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
 * <p>The projection's own tables are written in braces, because a rebuild fills a second set of
 * them. Other readers use {@code balances}, a view of the current set.
 */
public final class Projection {

  private static final Pattern NAME = Pattern.compile("[A-Za-z][A-Za-z0-9_.-]{0,99}");

  private final String name;
  private final int version;
  private final List<String> schema;
  private final Map<Class<?>, Handler<Object>> classes;
  private final Map<String, Handler<RecordedEvent>> types;

  private Projection(
      String name,
      int version,
      List<String> schema,
      Map<Class<?>, Handler<Object>> classes,
      Map<String, Handler<RecordedEvent>> types) {
    this.name = name;
    this.version = version;
    this.schema = schema;
    this.classes = classes;
    this.types = types;
  }

  /**
   * Creates a projection without handlers.
   *
   * @param name of its checkpoint
   */
  public static Projection named(String name) {
    Checks.argument(
        NAME.matcher(name).matches(),
        "a projection name must be a letter followed by up to 99 letters, digits, '_', '.' or '-'");
    return new Projection(name, 1, List.of(), Map.of(), Map.of());
  }

  /**
   * Sets the statements that create its tables, in braces, and their indexes. The name of an index
   * contains its table: {@code CREATE INDEX {balances}_amount ON {balances} (amount)}. Each rebuild
   * creates new ones, and names of indexes are unique in a database.
   *
   * @param statements each may be a script of several statements, separated by semicolons
   * @throws ProjectionException when an index is named otherwise, or a table name is too long
   */
  public Projection schema(String... statements) {
    List<String> more = new ArrayList<>(schema);
    for (String script : statements) {
      more.addAll(SqlText.statements(script));
    }
    List<String> tables = TableNames.created(more);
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
    for (String index : TableNames.indexes(more)) {
      if (!TableNames.mentions(index, tables)) {
        throw new ProjectionException(
            "the name of index %s must include its table in braces, as in {balances}_amount, because a rebuild creates a second index"
                .formatted(index));
      }
    }
    return new Projection(name, version, more, classes, types);
  }

  /**
   * Sets the handler for events of a class, or of all records of a sealed interface. The first
   * handler that fits an event gets it.
   */
  public <E> Projection on(Class<E> event, Handler<? super E> handler) {
    Map<Class<?>, Handler<Object>> more = new LinkedHashMap<>(classes);
    more.put(event, (value, db) -> handler.on(event.cast(value), db));
    return new Projection(name, version, schema, more, types);
  }

  /** Sets the handler for events of a type without a class. It gets them as they are in the log. */
  public Projection onType(String type, Handler<RecordedEvent> handler) {
    Map<String, Handler<RecordedEvent>> more = new LinkedHashMap<>(types);
    more.put(type, handler);
    return new Projection(name, version, schema, classes, more);
  }

  /**
   * Sets the version of this definition. Tables that another version has filled are not changed
   * until {@link Projector#rebuild} replaces them.
   *
   * @param number default 1
   */
  public Projection version(int number) {
    return new Projection(name, number, schema, classes, types);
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

  /** The tables that its schema creates. */
  List<String> tables() {
    return TableNames.created(schema);
  }

  /**
   * Checks that this definition may write to tables that a version has filled.
   *
   * @throws ProjectionException when the versions differ
   */
  void requireVersion(int filledBy) {
    requireNotOlderThan(filledBy);
    if (version > filledBy) {
      throw new ProjectionException(
          String.format(
              Locale.ROOT,
              "projection %s is at version %d, but its tables were built by version %d: rebuild it",
              name,
              version,
              filledBy));
    }
  }

  /**
   * Checks that this definition may replace tables that a version has filled. During a rolling
   * deployment the old instances must leave the tables of the new ones alone.
   */
  void requireNotOlderThan(int filledBy) {
    if (version < filledBy) {
      throw new ProjectionException(
          String.format(
              Locale.ROOT,
              "this instance has version %d of projection %s, which is older than version %d in the"
                  + " database, so it will not modify the tables: upgrade or stop this instance. To"
                  + " roll back deliberately, give the old definition a version above %d",
              version,
              name,
              filledBy,
              filledBy));
    }
  }

  /** The query for the events that it handles. */
  EventQuery query(EventSerializer events) {
    List<String> wanted = new ArrayList<>(types.keySet());
    classes.keySet().forEach(event -> wanted.addAll(events.typesOf(event)));
    Checks.argument(
        !wanted.isEmpty(),
        "projection " + name + " handles no events: add a handler with on or onType");
    return new EventQuery(List.of(new EventQuery.Item(wanted, List.of())));
  }

  /** Passes an event to its handler. */
  void apply(RecordedEvent event, EventSerializer events, ReadModel db) throws Exception {
    Handler<RecordedEvent> plain = types.get(event.type());
    if (plain != null) {
      plain.on(event, db);
    } else {
      for (Object value : events.read(event)) {
        Handler<Object> handler = handlerOf(value);
        if (handler != null) {
          handler.on(value, db);
        }
      }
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
