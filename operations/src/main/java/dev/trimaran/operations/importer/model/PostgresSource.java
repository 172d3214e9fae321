package dev.trimaran.operations.importer.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.client.failure.TrimaranException;
import java.io.FileInputStream;
import java.io.IOException;
import java.net.URL;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The location of an event log in PostgreSQL. The application supplies the JDBC driver. */
public final class PostgresSource {

  private static final Pattern SCHEME = Pattern.compile("(?i)(?:jdbc:)?postgres(?:ql)?:");
  private static final Pattern URL =
      Pattern.compile(
          SCHEME
              + "//(?:(?<user>[^/?]*)@)?(?<host>[\\w.-]+|\\[[\\p{XDigit}:.]+])(?::(?<port>\\d{1,5}))?"
              + "/(?<database>[^/?@]+)(?:\\?(?<query>.+))?");

  /** The driver ignores unknown parameters, so a misspelled sslmode would go unnoticed. */
  private static final List<String> PARAMETERS =
      List.of(
          "user", "schema", "currentSchema", "ssl", "sslmode", "sslrootcert", "sslcert", "sslkey");

  private final String location;
  private final Properties properties = new Properties();

  private PostgresSource(String location) {
    this.location = location;
  }

  /** Returns whether a URL has one of PostgreSQL's schemes. */
  public static boolean hasScheme(String url) {
    return SCHEME.matcher(url).lookingAt();
  }

  /**
   * Parses {@code postgresql://USER@HOST:PORT/DATABASE?schema=NAME} or a JDBC URL.
   *
   * @param settings driver properties that are not in the URL, such as {@code password}; without a
   *     password, the driver reads {@code ~/.pgpass}
   * @param timeout the timeout for connecting and for each statement
   * @throws TrimaranException if the URL is malformed or contains a password
   */
  public static PostgresSource parse(String url, Map<String, String> settings, Duration timeout) {
    Matcher parts = URL.matcher(url);
    if (!parts.matches()) {
      throw malformed("must name one host and a database");
    }
    int port = Integer.parseInt(Objects.requireNonNullElse(parts.group("port"), "5432"));
    if (port < 1 || port > 65_535) {
      throw malformed("must have a port between 1 and 65535");
    }
    String database = parts.group("database");
    var _ = decode(database); // Only validates, because the driver decodes the name itself.
    var source = new PostgresSource(parts.group("host") + ":" + port + "/" + database);
    String user = parts.group("user");
    if (user != null) {
      source.addParameter(user.contains(":") ? "password" : "user=" + user);
    }
    if (parts.group("query") != null) {
      Stream.of(parts.group("query").split("&", -1)).forEach(source::addParameter);
    }
    settings.forEach(source::set);
    String certificate = source.properties.getProperty("sslcert");
    if (certificate != null) {
      source.set("pemKeyAlgorithm", keyAlgorithm(certificate)); // The driver would assume RSA.
    }
    String seconds = Long.toString(Math.ceilDiv(timeout.toMillis(), 1000));
    source.set("connectTimeout", seconds);
    source.set("socketTimeout", seconds);
    source.set("ApplicationName", "trimaran");
    // Named statements fail behind a transaction pooler, and keep plans made for an empty table.
    source.set("prepareThreshold", "0");
    return source;
  }

  private void addParameter(String parameter) {
    String[] pair = parameter.split("=", 2);
    if (pair[0].equalsIgnoreCase("password")) {
      throw TrimaranException.usage(
          "the PostgreSQL URL cannot contain a password, because other users can see a command's arguments",
          "provide the password in PGPASSWORD or in ~/.pgpass");
    }
    if (!PARAMETERS.contains(pair[0]) || pair.length < 2 || pair[1].isEmpty()) {
      throw TrimaranException.usage(
          "the parameter '" + pair[0] + "' of the PostgreSQL URL is unsupported or has no value",
          "use only " + String.join(", ", PARAMETERS));
    }
    set(pair[0], decode(pair[1]));
  }

  private void set(String name, String value) {
    Object earlier = properties.setProperty(name, value);
    if (earlier != null && !earlier.equals(value)) {
      throw TrimaranException.usage(
          "the PostgreSQL setting '" + name + "' is given twice, with different values",
          "remove it from the URL");
    }
  }

  private static String keyAlgorithm(String certificate) {
    try (var in = new FileInputStream(certificate)) {
      return CertificateFactory.getInstance("X.509")
          .generateCertificate(in)
          .getPublicKey()
          .getAlgorithm();
    } catch (IOException | CertificateException e) {
      throw TrimaranException.usage(
          "cannot read the client certificate " + certificate + ": " + e.getMessage(),
          "set sslcert to a PEM file with the certificate");
    }
  }

  private static String decode(String text) {
    try {
      return URLDecoder.decode(text, UTF_8);
    } catch (IllegalArgumentException _) {
      throw malformed("has a % that is not followed by two hexadecimal digits");
    }
  }

  private static TrimaranException malformed(String problem) {
    return TrimaranException.usage(
        "the PostgreSQL URL " + problem, "give a URL such as postgresql://USER@HOST:5432/DATABASE");
  }

  /** Returns the URL's parameter {@code schema}, if it has one. */
  public Optional<String> schema() {
    return Optional.ofNullable(properties.getProperty("schema"));
  }

  /** Returns the equivalent JDBC URL, with the parameters that were given in the URL. */
  public String jdbcUrl() {
    return Stream.concat(PARAMETERS.stream(), Stream.of("pemKeyAlgorithm", "ApplicationName"))
        .filter(properties::containsKey)
        .map(name -> name + "=" + URLEncoder.encode(properties.getProperty(name), UTF_8))
        .collect(Collectors.joining("&", "jdbc:postgresql://" + location + "?", ""));
  }

  /** Opens a new connection. */
  public Connection connect() throws SQLException {
    return DriverManager.getConnection("jdbc:postgresql://" + location, properties);
  }

  /** Classifies a failure by its SQLSTATE. The result is transient if a retry may succeed. */
  public TrimaranException explain(SQLException failure) {
    String state = Objects.requireNonNullElse(failure.getSQLState(), "");
    String reason = String.valueOf(failure.getMessage()).lines().findFirst().orElse("");
    if (Stream.of("28", "42501", "08004").anyMatch(state::startsWith)) {
      return TrimaranException.denied(
          "DENIED",
          "PostgreSQL at " + this + " denied access: " + reason,
          "check the user, the password (PGPASSWORD or ~/.pgpass), the TLS settings"
              + " and the user's permissions");
    }
    // Connection failures, rollbacks, exhausted resources, lock timeouts and shutdowns.
    if (Stream.of("08", "40", "53", "55P03", "57").anyMatch(state::startsWith)) {
      return TrimaranException.unreachable(
              "cannot reach PostgreSQL at " + this + ": " + reason,
              "check that PostgreSQL is running, and check the host, port and TLS settings in the URL")
          .asTransient();
    }
    return TrimaranException.failed(
        "REFUSED",
        "PostgreSQL at " + this + " rejected a request: " + reason,
        "check the database and the schema in the URL");
  }

  /** Returns the host, port and database, without the credentials. */
  @Override
  public String toString() {
    return location;
  }
}
