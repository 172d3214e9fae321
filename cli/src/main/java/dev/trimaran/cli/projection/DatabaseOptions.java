package dev.trimaran.cli.projection;

import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.process.WorkerAdmin;
import dev.trimaran.events.toolkit.projection.JdbcDatabase;
import dev.trimaran.events.toolkit.projection.ProjectionException;
import dev.trimaran.events.toolkit.projection.ProjectionState;
import dev.trimaran.events.toolkit.projection.Projector;
import dev.trimaran.events.toolkit.projection.Quarantined;
import dev.trimaran.operations.importer.model.PostgresSource;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import picocli.CommandLine.Option;

/** The {@code --db} option, which selects the database that holds the read models. */
final class DatabaseOptions {

  /**
   * Matches the JDBC URL of a database that is stored in a local file. URLs of in-memory databases
   * and database servers do not match.
   */
  private static final Pattern FILE_URL =
      Pattern.compile(
          "jdbc:(?:sqlite:(?:file:)?(?<sqlite>[^:?][^?]*)(?:\\?.*)?"
              + "|h2:(?:file:|(?!\\w{2,}:))(?<h2>[^;]+)(?:;.*)?)");

  private static final Pattern PASSWORD = Pattern.compile("(?i)(password=)[^&;\\s]*");

  @Option(
      names = "--db",
      paramLabel = "URL",
      required = true,
      description =
          "Database of the read models: postgresql://USER@HOST:PORT/DATABASE?schema=NAME,"
              + " jdbc:sqlite:FILE or jdbc:h2:FILE. For PostgreSQL, the password is read from"
              + " $PGPASSWORD or ~/.pgpass, and a JDBC URL works too.")
  String url = "";

  DataSource source() {
    if (!PostgresSource.hasScheme(url)) {
      return new JdbcDatabase(url);
    }
    // A JDBC URL may have any parameter of the driver.
    String jdbc =
        url.startsWith("jdbc:")
            ? url
            : PostgresSource.parse(url, Map.of(), Duration.ZERO).jdbcUrl();
    jdbc = jdbc.replaceFirst("(?<=[?&])schema=", "currentSchema=");
    String password = System.getenv("PGPASSWORD");
    return new JdbcDatabase(
        password == null || PASSWORD.matcher(jdbc).find()
            ? jdbc
            : jdbc
                + (jdbc.contains("?") ? "&" : "?")
                + "password="
                + URLEncoder.encode(password, StandardCharsets.UTF_8));
  }

  <T> T admin(Function<WorkerAdmin, T> work) {
    requireFile();
    return translateErrors(() ->
        WorkerOutput.found(
            () -> work.apply(Projector.admin(source())),
            "trimaran proj list --db " + withoutPassword(url)));
  }

  List<ProjectionState> states() {
    requireFile();
    return translateErrors(() -> Projector.list(source()));
  }

  /**
   * Fails if the database file does not exist, so that a mistyped name does not create a database.
   */
  private void requireFile() {
    Matcher matcher = FILE_URL.matcher(url);
    if (!matcher.matches()) {
      return;
    }
    boolean isH2 = matcher.group("h2") != null;
    String name = isH2 ? matcher.group("h2") + ".mv.db" : matcher.group("sqlite");
    Path file = Path.of(name.replaceFirst("^~(?=/)", System.getProperty("user.home", "~")));
    if (!Files.exists(file)) {
      throw TrimaranException.wrongState(
          "NO_DATABASE",
          "there is no database " + file,
          "create it with: trimaran proj run FILE --db URL");
    }
  }

  /** Returns the state of the projection with the given name. */
  ProjectionState state(String name) {
    return states().stream()
        .filter(state -> state.name().equals(name))
        .findFirst()
        .orElseThrow(() -> notFound(name));
  }

  /** Fails if an event has failed, because the read model is then incomplete. */
  void requireComplete(String name) {
    List<Quarantined> quarantined = state(name).quarantined();
    if (!quarantined.isEmpty()) {
      throw TrimaranException.failed(
          "QUARANTINED",
          String.format(
              Locale.ROOT,
              "%s is incomplete, because events of %d streams have failed; first error: %s",
              name,
              quarantined.size(),
              quarantined.getFirst().error()),
          "trimaran proj explain " + name + " --db " + withoutPassword(url));
    }
  }

  TrimaranException notFound(String name) {
    return TrimaranException.wrongState(
        "NOT_FOUND",
        "there is no projection " + name + " in " + withoutPassword(url),
        "trimaran proj list --db " + withoutPassword(url));
  }

  /** Masks passwords, because error messages often end up in logs. */
  static String withoutPassword(String text) {
    return PASSWORD.matcher(text).replaceAll("$1***");
  }

  /**
   * Runs {@code work} and converts projection and event log exceptions to a {@link
   * TrimaranException}.
   */
  static <T> T translateErrors(Callable<T> work) {
    try {
      return work.call();
    } catch (ProjectionException e) {
      throw TrimaranException.failed(
          "PROJECTION", withoutPassword(String.valueOf(e.getMessage())), "");
    } catch (EventLogException e) {
      throw toCliError(e);
    } catch (RuntimeException e) {
      throw e;
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  static TrimaranException toCliError(EventLogException failure) {
    String message = String.valueOf(failure.getMessage());
    return switch (failure.kind()) {
      case UNAVAILABLE ->
          TrimaranException.unreachable(
              message,
              message.contains("TLS handshake")
                  ? "check --tls-ca, --tls-cert and --tls-key"
                  : "start a cluster with trimaran up, or select another cluster with --endpoints; if the"
                      + " event store uses TLS, add --tls-ca FILE");
      case DENIED ->
          TrimaranException.denied(
              "DENIED",
              message,
              "check --user, its password (TRIMARAN_EVENTS_PASSWORD or --password-file) and its permissions");
      case INDEFINITE, INVALID -> TrimaranException.failed("FAILED", message, "");
    };
  }
}
