package dev.trimaran.cli.stream;

import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import dev.trimaran.operations.importer.model.PostgresSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.postgresql.ds.PGSimpleDataSource;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * The option {@code --db}, which selects an event log in PostgreSQL instead of a Trimaran store.
 */
public final class PostgresOption {
  private static final Set<String> ALLOWED_WITH_DATABASE =
      Set.of(
          "--db",
          "--timeout",
          "--output",
          "--skip",
          "--all",
          "--overdue",
          "--lag",
          "--log-db",
          "--yes",
          "--ended",
          "--force",
          "--from",
          "--backwards",
          "--max",
          "--system");

  @Spec(Spec.Target.MIXEE)
  @Nullable CommandSpec command;

  @Option(
      names = "--db",
      paramLabel = "URL",
      description =
          "Event log in PostgreSQL to use instead of a Trimaran store:"
              + " postgresql://USER@HOST:PORT/DATABASE?schema=NAME. The password is read from"
              + " $PGPASSWORD or ~/.pgpass.")
  @Nullable String url;

  private String flag = "--db";

  /** Returns the same selection for a command that takes the log's URL in another option. */
  public static PostgresOption of(CommandSpec command, String flag, String url) {
    var option = new PostgresOption();
    option.command = command;
    option.flag = flag;
    option.url = url;
    return option;
  }

  public boolean isSet() {
    return url != null;
  }

  private Duration timeout() {
    return Objects.requireNonNull(command)
        .commandLine()
        .getCommandSpec()
        .findOption("--timeout")
        .getValue();
  }

  PostgresSource source() {
    CommandSpec spec = Objects.requireNonNull(command);
    for (OptionSpec option : spec.commandLine().getParseResult().matchedOptions()) {
      if (!ALLOWED_WITH_DATABASE.contains(option.longestName())) {
        throw TrimaranException.usage(
            option.longestName()
                + " applies to a Trimaran store and cannot be combined with "
                + flag,
            "put the user and the TLS settings in the URL, and the password in PGPASSWORD");
      }
    }

    String password = System.getenv("PGPASSWORD");
    return PostgresSource.parse(
        Objects.requireNonNull(url),
        password == null ? Map.of() : Map.of("password", password),
        timeout());
  }

  /** Opens the log without changing its schema, and translates its failures. */
  public <T> T call(Function<? super PostgresEventLog, T> work) {
    PostgresSource source = source();
    try (PostgresEventLog log = builder(source, timeout()).open()) {
      return work.apply(log);
    } catch (EventLogException e) {
      String message = String.valueOf(e.getMessage());
      if (e.kind() == EventLogException.Kind.INDEFINITE) {
        throw TrimaranException.failed("FAILED", message, "");
      }
      throw e.getCause() instanceof SQLException cause
          ? source.explain(cause)
          : TrimaranException.failed(
              "FAILED", message, "check the database and ?schema=NAME in the URL of " + flag);
    }
  }

  private PostgresEventLog.Builder builder(PostgresSource source, Duration timeout) {
    @SuppressWarnings("serial") // It is never serialized.
    var database =
        new PGSimpleDataSource() {
          @Override
          public Connection getConnection() throws SQLException {
            return source.connect();
          }
        };
    try {
      return PostgresEventLog.builder(database)
          .schema(source.schema().orElse(PostgresEventLog.DEFAULT_SCHEMA))
          .createSchema(false)
          .timeout(timeout);
    } catch (IllegalArgumentException e) {
      throw TrimaranException.usage(
          String.valueOf(e.getMessage()), "correct " + flag + " or --timeout");
    }
  }
}
