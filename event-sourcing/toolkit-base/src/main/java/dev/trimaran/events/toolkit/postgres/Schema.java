package dev.trimaran.events.toolkit.postgres;

import dev.trimaran.base.Checks;
import dev.trimaran.events.toolkit.limits.RequestLimits;
import dev.trimaran.events.toolkit.log.EventLogException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The PostgreSQL schema that holds a log. Its name is also the log's notification channel. */
final class Schema {

  static final int FORMAT = 1;

  /**
   * The version of the functions. Increase it with every change of their scripts. A released
   * function keeps its signature and its results, because older instances go on calling it.
   */
  static final int FUNCTIONS = 5;

  private static final System.Logger LOG = System.getLogger(PostgresEventLog.class.getName());
  private static final int MIN_SERVER_VERSION = 13;
  private static final String PLANS =
      "SET enable_seqscan = off SET enable_bitmapscan = off SET jit = off\n"
          + "SET plan_cache_mode = force_generic_plan";

  private final String name;

  Schema(String name) {
    this.name = name;
    Checks.argument(
        name.matches("(?!pg_)[a-z_][a-z0-9_]{0,62}"),
        "the schema name \""
            + name
            + "\" is invalid: use up to 63 lowercase letters, digits and"
            + " underscores, and do not start with a digit or pg_");
  }

  String quoted() {
    return '"' + name + '"';
  }

  String name() {
    return name;
  }

  String script() {
    return resource("schema") + "\n" + migration();
  }

  String migration() {
    return resource("migration")
        .replace("{statistics}", resource("statistics"))
        .replace("{sampled}", resource("sampled").strip())
        .replace("{view}", resource("view"))
        .replace("{grantee}", "CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END")
        .replace("{lock}", lockKey())
        .replace("{version}", Integer.toString(FUNCTIONS))
        .replace("{installed}", versionQuery())
        .replace(
            "{functions}",
            Stream.of("reads", "limits", "appends", "erasure")
                .map(this::resource)
                .collect(Collectors.joining("\n")));
  }

  private String resource(String file) {
    try (InputStream in = Objects.requireNonNull(Schema.class.getResourceAsStream(file + ".sql"))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8)
          .replace("{schema}", quoted())
          .replace("{plans}", PLANS)
          .replace("{first}", Long.toString(PostgresEventLog.FIRST_POSITION));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private String lockKey() {
    return Integer.toString(("trimaran " + name).hashCode());
  }

  /** Reads the function's source, which needs no privilege and works if the function is missing. */
  private String versionQuery() {
    return "SELECT coalesce(max(substring(prosrc FROM '[0-9]+')::integer), 1) FROM pg_proc\n"
        + "  WHERE proname = 'functions_version' AND pronamespace = '"
        + quoted()
        + "'::regnamespace";
  }

  private int installedVersion(Connection connection) throws SQLException {
    return Integer.parseInt(Connections.value(connection, versionQuery()));
  }

  private String migrationSource() {
    return "the output of: trimaran stream schema --upgrade --schema "
        + name
        + " (or of PostgresEventLog.migrationSql)";
  }

  /** Throws if the functions stay outdated. If only their settings do, the log is still usable. */
  private void upgrade(Connection connection, boolean isAllowed) throws SQLException {
    String obstacle = "schema creation is disabled";
    var kind = EventLogException.Kind.INVALID;
    if (isAllowed) {
      try (Statement statement = connection.createStatement()) {
        // A long query on the view must not prevent the start.
        statement.execute(
            "BEGIN ISOLATION LEVEL READ COMMITTED; SET LOCAL lock_timeout = '5s';"
                + migration()
                + "COMMIT");
        for (SQLWarning each = statement.getWarnings();
            each != null;
            each = each.getNextWarning()) {
          warn("Migration of the event log: " + Failures.summary(each));
        }
      } catch (SQLException e) {
        if (!Connections.rollBack(connection)) {
          throw e;
        }
        obstacle = Failures.summary(e);
        kind = Failures.translate(e).kind();
      }
    }
    int installed = installedVersion(connection);
    if (installed < FUNCTIONS) {
      throw new EventLogException(
          kind,
          ("the event log in the schema %s has version %s of the SQL functions, but this release"
                  + " needs version %s and cannot migrate them (%s); have their owner run %s")
              .formatted(name, installed, FUNCTIONS, obstacle, migrationSource()));
    }
    if (isSampled(connection)) {
      warn(
          "PostgreSQL keeps samples of the events in pg_stats, where erased data can remain until the"
              + " next ANALYZE; have a superuser run "
              + migrationSource());
    }
  }

  /** The migration also adapts to the tables' settings, so it may have work in the same version. */
  private boolean needsMigration(Connection connection) throws SQLException {
    int installed = installedVersion(connection);
    if (installed != FUNCTIONS) {
      return installed < FUNCTIONS;
    }
    // See view.sql: the function is strict unless the table has row security.
    String hasChangedSecurity =
        "relrowsecurity IN (SELECT proisstrict FROM pg_proc"
            + " WHERE proname = 'visible_events' AND pronamespace = relnamespace)";
    return isSampled(connection) || hasRows(connection, eventsWhere(hasChangedSecurity));
  }

  private boolean isSampled(Connection connection) throws SQLException {
    return hasRows(connection, resource("sampled"));
  }

  private String eventsWhere(String condition) {
    return "SELECT FROM pg_class WHERE oid = '" + quoted() + ".events'::regclass AND " + condition;
  }

  private static boolean hasRows(Connection connection, String query) throws SQLException {
    return Connections.value(connection, "SELECT EXISTS (" + query + ")::text").equals("true");
  }

  private static void warn(String message) {
    LOG.log(System.Logger.Level.WARNING, message);
  }

  /**
   * Checks the server and the log's format, after creating the log if that is needed and allowed.
   */
  void prepare(Connection connection, boolean create) throws SQLException {
    checkServer(connection);
    if (!exists(connection)) {
      RequestLimits.check(
          create,
          "the schema "
              + name
              + " has no event log, and schema creation is disabled; run "
              + scriptSource());
      create(connection);
    }
    String format =
        Connections.value(connection, "SELECT max(format) FROM " + quoted() + ".event_log");
    RequestLimits.check(!format.isEmpty(), Failures.MISSING_ROW);
    RequestLimits.check(
        format.equals(Integer.toString(FORMAT)),
        "the event log in the schema "
            + name
            + " has format "
            + format
            + ", but this release supports only format "
            + FORMAT
            + "; upgrade the Trimaran libraries");
    if (needsMigration(connection)) {
      upgrade(connection, create);
    }
  }

  private static void checkServer(Connection connection) throws SQLException {
    var server = connection.getMetaData();
    RequestLimits.check(
        server.getDatabaseProductName().equals("PostgreSQL")
            && server.getDatabaseMajorVersion() >= MIN_SERVER_VERSION,
        "the event log needs PostgreSQL "
            + MIN_SERVER_VERSION
            + " or later, but the data source connects to "
            + server.getDatabaseProductName()
            + " "
            + server.getDatabaseProductVersion());
    if (Connections.isStandby(connection)) {
      throw new Connections.StandbyException();
    }
    RequestLimits.check(
        !Connections.value(connection, "SHOW synchronous_commit").equals("off"),
        Failures.ASYNCHRONOUS_COMMIT);
    // Not an error, because test databases usually run this way.
    if (Connections.value(connection, "SHOW fsync").equals("off")) {
      warn("PostgreSQL runs with fsync = off, so a power failure can lose acknowledged events");
    }
  }

  private boolean exists(Connection connection) throws SQLException {
    String query =
        "SELECT count(*) FROM pg_tables WHERE tablename = 'event_log' AND schemaname = '"
            + name
            + "'";
    return Connections.value(connection, query).equals("1");
  }

  private void create(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      // Several instances of an application may start at once.
      statement.execute(
          "BEGIN ISOLATION LEVEL READ COMMITTED; SELECT pg_advisory_xact_lock(" + lockKey() + ")");
      if (!exists(connection)) {
        statement.execute(script());
      }
      statement.execute("COMMIT");
    } catch (SQLException e) {
      if (!Connections.rollBack(connection)) {
        throw e;
      }
      throw new EventLogException(
          Failures.translate(e).kind(),
          "cannot create the event log in the schema "
              + name
              + " ("
              + Failures.summary(e)
              + "); choose another schema, or have an administrator run "
              + scriptSource(),
          e);
    }
  }

  private String scriptSource() {
    return "the script from PostgresEventLog.schemaSql(\"" + name + "\")";
  }
}
