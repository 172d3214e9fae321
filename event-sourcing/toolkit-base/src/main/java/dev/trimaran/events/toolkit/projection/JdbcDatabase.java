package dev.trimaran.events.toolkit.projection;

import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.logging.Logger;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * A data source that opens a new JDBC connection on every request, without pooling. This is
 * sufficient for projections, which keep their connections open. If the application has a
 * connection pool, use the pool instead.
 *
 * @param url the JDBC URL, such as {@code jdbc:sqlite:read-models.db}; the driver must be on the
 *     class path
 */
public record JdbcDatabase(String url) implements DataSource {

  /** Matches {@code user:password@} before the host, as used in non-JDBC database URLs. */
  private static final Pattern CREDENTIALS = Pattern.compile("^(jdbc:\\w+:(?://)?)[^?;]*@");

  /**
   * Creates a data source for the URL.
   *
   * @throws ProjectionException if no driver accepts the URL
   */
  public JdbcDatabase {
    if (url.startsWith("jdbc:postgresql:") && CREDENTIALS.matcher(url).lookingAt()) {
      // Do not pass this URL to the driver, which would log the password.
      throw unsupportedUrl(url, null);
    }
    try {
      var _ = DriverManager.getDriver(url);
    } catch (SQLException e) {
      throw unsupportedUrl(url, e);
    }
  }

  private static ProjectionException unsupportedUrl(String url, @Nullable SQLException reason) {
    String redacted = CREDENTIALS.matcher(url.replaceFirst("[?;].*", "")).replaceFirst("$1***@");
    return new ProjectionException(
        """
        no JDBC driver accepts the URL %s: use jdbc:sqlite:FILE, jdbc:h2:FILE or \
        jdbc:postgresql://HOST/DATABASE?user=NAME&password=WORD, and make sure that the \
        driver is on the class path\
        """
            .formatted(redacted),
        reason);
  }

  @Override
  public Connection getConnection() throws SQLException {
    return DriverManager.getConnection(url);
  }

  @Override
  public Connection getConnection(String user, String password) throws SQLException {
    return DriverManager.getConnection(url, user, password);
  }

  @Override
  public PrintWriter getLogWriter() throws SQLException {
    throw new SQLFeatureNotSupportedException("this data source does not support logging");
  }

  @Override
  public void setLogWriter(PrintWriter out) throws SQLException {
    throw new SQLFeatureNotSupportedException("this data source does not support logging");
  }

  @Override
  public void setLoginTimeout(int seconds) throws SQLException {
    throw new SQLFeatureNotSupportedException("set the login timeout in the JDBC URL instead");
  }

  @Override
  public int getLoginTimeout() {
    return 0;
  }

  @Override
  public Logger getParentLogger() throws SQLFeatureNotSupportedException {
    throw new SQLFeatureNotSupportedException("this data source does not support logging");
  }

  @Override
  public <T> T unwrap(Class<T> type) throws SQLException {
    throw new SQLException("this data source does not wrap a " + type.getName());
  }

  @Override
  public boolean isWrapperFor(Class<?> type) {
    return false;
  }
}
